package tocsin.pipeline;

import tocsin.labels.Labels;

import java.time.Instant;
import java.util.List;

/// An aggregation group as the API shows it.
///
/// @param version the number of flushes, across all members
public record GroupView(
        String key,
        String routeId,
        Labels labels,
        Labels routeLabels,
        String receiver,
        List<AlertView> alerts,
        Instant nextFlush,
        long version) {
    /// Copies the alerts.
    public GroupView {
        alerts = List.copyOf(alerts);
    }
}
