/// The path of an alert: what each stage decided, what nearly applied, and why it was sent.
///
/// The planner's reason is in the `claimed` event: first, new alerts, resolved alerts or a repeat.
/// Explain adds what the history shows since the alert's previous notification: the end of muting
/// or of an acknowledgement, a handoff, an edit, or failed attempts.
@NullMarked
package tocsin.server.explain.path;

import org.jspecify.annotations.NullMarked;
