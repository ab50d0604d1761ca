package tocsin.server.member.sources;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.rules.group.SourceDirectory.Silence;
import tocsin.server.member.sources.SourceMonitor.Status;
import tocsin.server.sources.SourceReport.State;

/// Lists the silent sources for the rules, which keep those sources' alerts open. One thread calls
/// [#update]; any may read the result.
final class Silences {
  /// When the alarm of each source last fired. An alert can be pending for hours after that.
  private final Map<Labels, Instant> lastAlarm = new TreeMap<>();

  /// Until the first check, any source may be silent.
  private volatile List<Silence> current = List.of(unjudged(Labels.EMPTY));

  private static Silence unjudged(Labels source) {
    return new Silence(source, Optional.empty(), false);
  }

  List<Silence> current() {
    return current;
  }

  /// The sources whose alarms have fired in the last day.
  Set<Labels> alarmed() {
    return lastAlarm.keySet();
  }

  void update(Map<Labels, Status> statuses, SilentSourceAlerts alerts, Instant now) {
    lastAlarm.keySet().retainAll(statuses.keySet());
    lastAlarm.values().removeIf(now.minus(Sources.MEMORY)::isAfter);
    var next = new ArrayList<Silence>();
    statuses.forEach((source, status) -> {
      if (status.state() == State.SILENT) {
        lastAlarm.put(source, now);
        next.add(new Silence(source, status.lastSample(), false));
      } else if (status.state() == State.WAITING) {
        next.add(unjudged(source));
      } else if (status.state() == State.SENDING && lastAlarm.containsKey(source)) {
        next.add(new Silence(source, alerts.lastSample(source), !alerts.isFiring(source)));
      }
    });
    // Then series whose exporter has replaced the source's label have stopped too.
    if (!statuses.containsKey(Labels.EMPTY)
        && statuses.values().stream().noneMatch(status -> status.state() == State.SENDING)) {
      next.stream()
          .flatMap(silence -> silence.lastSample().stream())
          .max(Comparator.naturalOrder())
          .ifPresent(last -> next.add(new Silence(Labels.EMPTY, Optional.of(last), false)));
    }
    current = List.copyOf(next);
  }
}
