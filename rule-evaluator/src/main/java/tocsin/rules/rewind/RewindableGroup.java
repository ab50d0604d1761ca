package tocsin.rules.rewind;

import java.time.Instant;
import java.util.function.BooleanSupplier;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.time.Slots;

/// What a rewind needs from the schedule of a group. Confined to the rules loop.
public interface RewindableGroup {
  /// How far back its rules may be evaluated again.
  interface Reach {
    /// The oldest time within the limit of a rewind.
    Instant horizon();

    /// The time before which a rule did not apply, or this member lacks samples that it reads.
    Instant floor(Rule rule);
  }

  RuleGroup group();

  Slots slots();

  Reach reach();

  /// Whether this member runs a rule.
  boolean evaluates(Rule rule);

  /// The newest time whose samples an evaluation has begun to read.
  Instant startedThrough();

  /// The time of the last finished evaluation, which a rewind must reach.
  Instant evaluatedThrough();

  /// Whether it will shortly be ready for a rewind, after a reload or a change of owner.
  boolean isResuming();

  boolean isReadyToRewind();

  /// Returns a test of whether a rewind that starts now may still go on.
  BooleanSupplier rewindPermit();

  /// Whether its state may be replaced now.
  boolean mayFinishRewind();

  /// Publishes the state that a rewind has left.
  void rewound();
}
