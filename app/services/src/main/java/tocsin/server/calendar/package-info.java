/// Reads and writes the iCalendar files of on-call schedules.
@NullMarked
package tocsin.server.calendar;

import org.jspecify.annotations.NullMarked;
