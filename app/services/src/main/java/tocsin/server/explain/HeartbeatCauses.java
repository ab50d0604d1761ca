package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.util.Comparator;
import java.util.List;
import tocsin.labels.Matcher;
import tocsin.oncall.Heartbeats;
import tocsin.reason.Reason;

/// Explains why the alert of a heartbeat fires or does not.
final class HeartbeatCauses {
  private static final int MAX_LISTED = 10;

  private HeartbeatCauses() {}

  /// For the heartbeats whose alert would match, the one that is due first at the front.
  static List<Cause> of(List<Heartbeats.Status> all, List<Matcher> matchers) {
    return all.stream()
        .filter(each -> Matcher.all(matchers, each.heartbeat().labels()))
        .sorted(Comparator.comparing(Heartbeats.Status::dueAt))
        .limit(MAX_LISTED)
        .map(HeartbeatCauses::cause)
        .toList();
  }

  private static Cause cause(Heartbeats.Status status) {
    boolean missing = status.state() == Heartbeats.State.MISSING;
    return new Cause(
        missing ? Reason.FIRING : Reason.CONDITION_FALSE,
        "The heartbeat %s %s, and %s due at %s"
            .formatted(
                status.heartbeat().name(),
                status
                    .lastPingAt()
                    .map(at -> "was last pinged at " + time(at))
                    .orElse("was never pinged"),
                missing ? "was" : "is",
                time(status.dueAt())));
  }
}
