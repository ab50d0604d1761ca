/// In-memory series for rule unit tests and replays.
///
/// A rule that does not fit is paused after its second failure in a row. The pause is a hundred
/// times the failed evaluation's duration, and at most 45 s. So a cheap rule, or one with an
/// interval of a minute, misses no evaluation. A recording rule is not paused while any of its
/// series is stored.
@NullMarked
package tocsin.rules.memory;

import org.jspecify.annotations.NullMarked;
