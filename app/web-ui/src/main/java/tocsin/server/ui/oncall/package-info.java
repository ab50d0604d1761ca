/// The page of on-call schedules.
@NullMarked
package tocsin.server.ui.oncall;

import org.jspecify.annotations.NullMarked;
