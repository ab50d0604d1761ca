/// Alertmanager's event recorder, and the log of silence changes.
@NullMarked
package tocsin.server.events;

import org.jspecify.annotations.NullMarked;
