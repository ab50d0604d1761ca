/// Runs the queries of a group for a current or past time, and writes their results. This package
/// is not API.
///
/// Results for a remote storage:
///
/// The rules of one evaluation share a write. It is sent when no other rule can run, after a
/// second, or at 2,000 samples. A rejected request is repeated rule by rule, so only the rejected
/// rule shows the error.
///
/// A rule ends when the storage has answered, or after `evaluation.input_wait`. One evaluation
/// waits at most half of its interval in all. It does not wait after a timeout, or while the rule's
/// previous results are still being retried.
@NullMarked
package tocsin.rules.evaluation;

import org.jspecify.annotations.NullMarked;
