package tocsin.storage.ha;

import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.storage.head.RefusedSeriesException;

/// Decides which series of one write request are stored. Confined to the request's thread.
public interface ReplicaFilter {
  /// Stores every series unchanged.
  ReplicaFilter NONE = _ -> true;

  /// The modifiable labels of an incoming series.
  interface SeriesLabels {
    /// Returns a label's value, or the empty string.
    String value(String name);

    /// Removes a label that is present.
    void remove(String name);

    /// Replaces the value of a label that is present.
    void set(String name, String value);

    /// Whether it is the series `up`.
    default boolean isUp() {
      return value(Labels.METRIC_NAME).equals("up");
    }

    /// All the labels.
    Labels decoded();
  }

  /// Removes the replica label, and returns false if the series comes from a replica that is not
  /// elected.
  ///
  /// @throws RefusedSeriesException if no more pairs can be tracked
  boolean accept(SeriesLabels labels) throws RefusedSeriesException;

  /// Reports each sample of the series that was last passed to [#accept], with the same `labels`.
  /// If the series was declined, but must be stored from this sample on, it removes the replica
  /// label and returns true.
  ///
  /// @throws RefusedSeriesException if no more pairs can be tracked
  default boolean reconsider(SeriesLabels labels, long timestamp) throws RefusedSeriesException {
    return false;
  }

  /// Reports that the sample which was last passed to [#reconsider] is a stale marker.
  default void sawStaleMarker(long timestamp) {}

  /// Whether another replica may write the current series too. A sample that is out of order is
  /// then no fault of its sender.
  default boolean hasOtherWriter() {
    return false;
  }

  /// Reports a stale marker of the series that [#accept] has just declined.
  default void declinedStaleMarker(Labels series, long timestamp) {}

  /// Returns the labels to store, or nothing if the series comes from a replica that is not
  /// elected.
  default Optional<Labels> apply(Labels series) throws RefusedSeriesException {
    var labels = new DecodedLabels(series);
    return accept(labels) ? Optional.of(labels.decoded()) : Optional.empty();
  }

  /// Combines [#apply(Labels)] and [#reconsider] for a series with one sample.
  default Optional<Labels> apply(Labels series, long timestamp) throws RefusedSeriesException {
    var labels = new DecodedLabels(series);
    boolean accepted = accept(labels);
    boolean reconsidered = reconsider(labels, timestamp);
    return accepted || reconsidered ? Optional.of(labels.decoded()) : Optional.empty();
  }
}
