/// The delivery state machine, with its states, events and effects.
@NullMarked
package tocsin.notify.delivery;

import org.jspecify.annotations.NullMarked;
