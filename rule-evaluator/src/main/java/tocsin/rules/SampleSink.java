package tocsin.rules;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;

/// Receives rule results: the embedded store or remote write.
public interface SampleSink {
  /// Appends samples of one evaluation. Appending the same sample again is harmless. Blocks until
  /// they are as durable as the sink promises.
  ///
  /// @return the samples that were refused, each with its reason; the rest is stored
  List<Refused> append(List<Sample> samples);

  /// Appends the results of several rules, which a remote storage accepts or rejects separately.
  /// Blocks like [#append].
  ///
  /// @return a receipt for each
  default List<Receipt> appendEach(List<List<Sample>> results) {
    return results.stream().map(each -> Receipt.of(append(each))).toList();
  }

  /// Corrects the results of a past evaluation. Each sample is stored at its timestamp, in place of
  /// any that is there; a stale marker withdraws a result. Blocks like [#append]. A sink that
  /// cannot overwrite samples appends them.
  ///
  /// @return the samples that were refused, each with its reason; the rest is stored
  default List<Refused> replace(List<Sample> samples) {
    return append(samples);
  }

  /// Whether all members read these samples, so that only a group's owner needs to evaluate it.
  default boolean isShared() {
    return false;
  }

  /// Returns a test of whether everything appended so far has left this member's queue. Neither
  /// blocks.
  default BooleanSupplier whenSent() {
    return () -> true;
  }

  /// Why a remote storage would not get samples from this member now, if so. It asks the storage
  /// without changing it, and blocks.
  default Optional<String> check() {
    return Optional.empty();
  }

  /// The sink of a group's storage.
  default SampleSink sinkOf(RuleGroupSpec group) {
    return this;
  }

  /// A float sample, or a histogram sample if `histogram` is set.
  record Sample(
      Labels labels, long timestampMillis, double value, @Nullable FloatHistogram histogram) {
    /// A float sample.
    public Sample(Labels labels, long timestampMillis, double value) {
      this(labels, timestampMillis, value, null);
    }
  }

  /// What becomes of appended samples.
  ///
  /// @param refused those that were refused at once
  /// @param settled completes when the storage has accepted or rejected the others
  /// @param problem why it has rejected some, or why they are still queued; does not block
  record Receipt(
      List<Refused> refused, CompletableFuture<Void> settled, Supplier<Optional<String>> problem) {
    /// The receipt of a sink without a queue.
    public static Receipt of(List<Refused> refused) {
      return new Receipt(refused, CompletableFuture.completedFuture(null), Optional::empty);
    }
  }

  /// Why a sample was not stored.
  record Refused(Sample sample, Reason reason, String message) {}

  /// Reasons for rejecting a sample.
  enum Reason {
    /// Older than what the store accepts.
    OUT_OF_ORDER,
    /// A different value exists at this timestamp.
    DUPLICATE,
    /// Older than the out-of-order window or the retention.
    TOO_OLD,
    /// A limit was reached, or the labels are not acceptable.
    LIMIT
  }
}
