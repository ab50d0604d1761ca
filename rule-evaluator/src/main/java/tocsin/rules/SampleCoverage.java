package tocsin.rules;

/// Reports how much of the cluster's samples this member's embedded store holds.
@FunctionalInterface
public interface SampleCoverage {
  /// The value of [#completeSince] for a store that lacks nothing.
  long ALL = Long.MIN_VALUE;

  /// The value of [#completeSince] for a store that lacks recent samples.
  long NONE = Long.MAX_VALUE;

  /// The value of [#completeSince] for a store that is current, but has no memory for some series.
  /// It covers no range, and ranks above [#NONE].
  long OVER_CAPACITY = NONE - 1;

  /// Returns the time, in epoch milliseconds, from which the store has every sample up to the
  /// present. Does not block, and may be called from any thread.
  long completeSince();
}
