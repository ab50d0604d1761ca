package tocsin.storage.ha;

import tocsin.labels.Labels;
import tocsin.storage.head.RefusedSeriesException;

import java.util.Optional;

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
    }

    /// Removes the replica label, and returns false if the series comes from a replica that is not
    /// elected.
    ///
    /// @throws RefusedSeriesException if no more pairs can be tracked
    boolean accept(SeriesLabels labels) throws RefusedSeriesException;

    /// Reports a stale marker of the series that [#accept] has just declined.
    default void declinedStaleMarker(Labels series, long timestamp) {}

    /// Returns the labels to store, or nothing if the series comes from a replica that is not
    /// elected.
    default Optional<Labels> apply(Labels series) throws RefusedSeriesException {
        var labels =
                new SeriesLabels() {
                    private Labels current = series;

                    @Override
                    public String value(String name) {
                        return current.get(name);
                    }

                    @Override
                    public void remove(String name) {
                        current = current.toBuilder().set(name, "").build();
                    }
                };
        return accept(labels) ? Optional.of(labels.current) : Optional.empty();
    }
}
