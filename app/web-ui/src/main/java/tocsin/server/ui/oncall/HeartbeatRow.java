package tocsin.server.ui.oncall;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tocsin.labels.Matcher;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.Heartbeats.State;
import tocsin.oncall.Heartbeats.Status;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;

/// A heartbeat as the page shows it.
///
/// @param href its explanation
record HeartbeatRow(String name, String href, String state, Optional<Ago> lastPing, Ago due) {
  /// The rows, with the missing ones first.
  static List<HeartbeatRow> of(List<Status> all, Instant now, int limit) {
    return all.stream()
        .sorted(Comparator.comparing(each -> each.state() != State.MISSING))
        .limit(limit)
        .map(each -> of(each, now))
        .toList();
  }

  private static HeartbeatRow of(Status status, Instant now) {
    String name = status.heartbeat().name();
    return new HeartbeatRow(
        name,
        Link.to("explain")
            .with("filter", Matcher.equal(Heartbeat.LABEL, name).toString())
            .toString(),
        status.state().name().toLowerCase(Locale.ROOT),
        status.lastPingAt().map(at -> Ago.of(at, now)),
        Ago.of(status.dueAt(), now));
  }
}
