/// When a route may speak: named stretches of the calendar.
@NullMarked
package tocsin.timeinterval;

import org.jspecify.annotations.NullMarked;
