package tocsin.pipeline;

import java.time.Instant;
import java.util.List;
import tocsin.labels.Labels;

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
