package tocsin.pipeline;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.reason.Reason;

/// Why an alert was or was not notified, for each route that it matches.
///
/// @param state `firing`, `resolved`, or `expired` if it was not refreshed in time
/// @param verdict a one-sentence summary
public record Explanation(
    AlertView alert, String state, List<Way> ways, String verdict, Reason reason) {
  /// Copies the routes.
  public Explanation {
    ways = List.copyOf(ways);
  }

  /// A matched route, and the alert's group on it.
  ///
  /// @param nextFlush empty if the group does not exist
  /// @param mutedBy the time intervals that mute the route now
  /// @param muted the same as text, such as `outside of office-hours`; empty if the route is active
  /// @param integrations the integrations of its receiver, fallback and escalations
  public record Way(
      String routeId,
      String receiver,
      String groupKey,
      Labels groupLabels,
      Optional<Instant> nextFlush,
      List<String> mutedBy,
      String muted,
      List<IntegrationStatus> integrations) {
    /// Copies the lists.
    public Way {
      mutedBy = List.copyOf(mutedBy);
      integrations = List.copyOf(integrations);
    }
  }

  /// An integration.
  ///
  /// @param place for example `pager/webhook[0]`
  /// @param lastNotification its last notification for the group
  /// @param why when it was notified, or why not
  public record IntegrationStatus(
      String place, Optional<LastNotification> lastNotification, String why, Reason reason) {}

  /// The last notification for a group.
  ///
  /// @param asFiring whether it listed the alert as firing
  /// @param asResolved whether it listed the alert as resolved
  public record LastNotification(Instant at, String member, boolean asFiring, boolean asResolved) {}
}
