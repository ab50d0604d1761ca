/// Alerts from senders that report an incident once, and its end once.
@NullMarked
package tocsin.events;

import org.jspecify.annotations.NullMarked;
