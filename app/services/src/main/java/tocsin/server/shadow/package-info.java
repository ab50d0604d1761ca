/// Shadow mode: records notifications instead of sending them, and compares them with
/// Alertmanager's.
///
/// Each member asks Alertmanager for at most one list of silences and about ten lists of alerts a
/// second.
@NullMarked
package tocsin.server.shadow;

import org.jspecify.annotations.NullMarked;
