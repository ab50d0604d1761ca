/// Time intervals that mute or activate routes.
@NullMarked
package tocsin.timeinterval;

import org.jspecify.annotations.NullMarked;
