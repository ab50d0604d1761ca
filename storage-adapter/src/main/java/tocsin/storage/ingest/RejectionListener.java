package tocsin.storage.ingest;

import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.reason.Reason;

/// Learns of the samples that a receiver does not store. It is called on the threads of requests.
public interface RejectionListener {
  /// Ignores everything.
  RejectionListener NONE = (_, _, _) -> {};

  /// Reports a rejected sample or series.
  ///
  /// @param series empty if the labels are unreadable
  void rejected(Reason reason, Labels series, String message);

  /// Reports rejected samples of which only the metric name is known.
  default void rejectedMetric(Reason reason, String metric, String message) {}

  /// Reports a series that was dropped because its sender is the standby of an HA pair. That is
  /// half of all series, so labels are decoded only on request.
  default void droppedFromStandby(Supplier<Labels> series) {}

  /// A listener for a sender with a scope. A series outside it is attributed to the sender's team,
  /// or to none if there are several, so that no other team finds it in the history.
  default RejectionListener of(Scope scope) {
    RejectionListener all = this;
    return new RejectionListener() {
      @Override
      public void rejected(Reason reason, Labels series, String message) {
        all.rejected(
            reason,
            scope.contains(series)
                ? series
                : series.with(scope.label(), scope.onlyValue().orElse("")),
            message);
      }

      @Override
      public void rejectedMetric(Reason reason, String metric, String message) {
        rejected(reason, Labels.of(Labels.METRIC_NAME, metric), message);
      }

      @Override
      public void droppedFromStandby(Supplier<Labels> series) {
        all.droppedFromStandby(series);
      }
    };
  }
}
