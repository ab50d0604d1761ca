package tocsin.server.rulecheck;

import java.util.Optional;
import tocsin.yaml.Diagnostic;

/// What is known about the result of an expression without any data.
///
/// @param why what makes the result unconditional; [#NO_REASON] if it merely lacks a comparison
/// @param fixed the value of a series that is in every result, as that of `vector(0)` is
record Estimate(Bounds bounds, Presence presence, Diagnostic why, Optional<Bounds> fixed) {
  static final Diagnostic NO_REASON = Diagnostic.of("");

  /// When there is a result, from the rarest to the most frequent.
  enum Presence {
    NEVER,
    /// While a condition holds.
    CONDITIONAL,
    /// While series with certain labels exist, which may be meant as the condition.
    SELECTED,
    /// While the input exists, whatever its values are.
    WITH_INPUT,
    ALWAYS;

    Presence atMost(Presence other) {
      return compareTo(other) <= 0 ? this : other;
    }
  }

  Estimate(Bounds bounds, Presence presence) {
    this(bounds, presence, NO_REASON, Optional.empty());
  }

  /// Other values, which exist whenever these do.
  Estimate with(Bounds other) {
    return new Estimate(other, presence, why, Optional.empty());
  }

  Estimate atMost(Presence limit) {
    return new Estimate(bounds, presence.atMost(limit), why, Optional.empty());
  }

  Estimate because(Diagnostic text) {
    return new Estimate(bounds, presence, text, fixed);
  }

  /// Whoever computes with the values is not asking whether the series exist.
  Estimate measured() {
    return presence == Presence.SELECTED
        ? new Estimate(bounds, Presence.WITH_INPUT, why, fixed)
        : this;
  }

  boolean isUnconditional() {
    return presence.compareTo(Presence.WITH_INPUT) >= 0;
  }

  /// The result of `or`.
  Estimate union(Estimate other) {
    if (presence == Presence.NEVER || other.presence == Presence.NEVER) {
      return presence == Presence.NEVER ? other : this;
    }
    return (presence.compareTo(other.presence) >= 0 ? this : other)
        .with(bounds.union(other.bounds));
  }
}
