/// Shadow mode: records notifications instead of sending them, and compares them with
/// Alertmanager's.
@NullMarked
package tocsin.server.shadow;

import org.jspecify.annotations.NullMarked;
