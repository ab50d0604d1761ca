package tocsin.promql.source;

/// Lets a query cancel a source's work. Long operations report their progress to it.
@FunctionalInterface
public interface CancellationCheck {
  /// Never cancels.
  CancellationCheck ENDLESS = _ -> {};

  /// Reports work, in units of reading one sample (a few nanoseconds). Throws an unchecked
  /// exception on cancellation, which the source must propagate while staying consistent.
  void spend(long work);

  /// Checks for cancellation after an operation of unknown duration.
  default void ask() {
    spend(Integer.MAX_VALUE);
  }

  /// Reserves memory that the source allocates for a selection. Throws an unchecked exception if it
  /// does not fit.
  default void reserve(long bytes) {}
}
