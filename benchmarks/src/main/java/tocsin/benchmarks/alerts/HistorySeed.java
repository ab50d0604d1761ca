package tocsin.benchmarks.alerts;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import tocsin.history.DiskHistory;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.HistorySettings;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;

/// Writes a week of history for the members `m0` to `m2` of the history benchmark. Each gets only
/// its own events. Arguments: a directory, and the total number of events.
public final class HistorySeed {
  private static final int MEMBERS = 3;
  private static final int NAMES = 200;
  private static final int INSTANCES = 100;
  private static final int EVENTS_PER_OCCURRENCE = 10;
  private static final Duration RANGE = Duration.ofDays(7);

  private HistorySeed() {}

  /// Writes the files.
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int occurrences = Integer.parseInt(arguments[1]) / EVENTS_PER_OCCURRENCE;
    Instant start = Instant.now().minus(RANGE).minusSeconds(3_600);
    var members = new ArrayList<DiskHistory>();
    for (int i = 0; i < MEMBERS; i++) {
      var settings =
          new HistorySettings(
              "m" + i, "m" + i, Long.MAX_VALUE, Duration.ZERO, 0, InstantSource.system());
      members.add(
          new DiskHistory(
              Path.of(arguments[0], "m" + i, "history"), settings, new PrometheusRegistry()));
    }
    var random = new Random(1);
    for (int i = 0; i < occurrences; i++) {
      Labels alert =
          Labels.of(
              "alertname",
              "Past" + random.nextInt(NAMES),
              "instance",
              "node-" + random.nextInt(INSTANCES),
              "job",
              "node",
              "severity",
              "critical");
      DiskHistory sender = members.get(i % MEMBERS);
      write(alert, start.plus(RANGE.multipliedBy(i).dividedBy(occurrences)), sender, members);
      if (i % 1_000 == 0) {
        sender.flush(); // a full queue would drop events
      }
    }
    members.forEach(DiskHistory::close);
  }

  private static void write(
      Labels alert, Instant at, DiskHistory sender, List<DiskHistory> members) {
    List<Fingerprint> alerts = List.of(alert.fingerprint());
    String group = "{}:" + alert.retain(Set.of("alertname", "instance"));
    String integration = "pager/webhook[0]";
    var times = new EventData.Lifetime(at, Optional.empty(), false);
    sender.add(Event.of(at, Event.Kind.RECEIVED, alert, new Detail.Note("")).with(times));
    members.forEach(member ->
        member.add(
            Event.of(
                at.plusMillis(1),
                Event.Kind.GROUPED,
                alerts,
                group,
                "pager",
                new Detail.Grouped(at.plusSeconds(30)))));
    sender.add(
        Event.of(
            at.plusSeconds(30),
            Event.Kind.CLAIMED,
            alerts,
            group,
            integration,
            new Detail.Attempt(
                Detail.Attempt.Trigger.FIRST, "first notification", Optional.empty())));
    sender.add(
        Event.of(
            at.plusSeconds(31),
            Event.Kind.RETRIED,
            alerts,
            group,
            integration,
            new Detail.Failed("unexpected status code 503", false, false)));
    sender.add(
        Event.of(
            at.plusSeconds(32),
            Event.Kind.CLAIMED,
            alerts,
            group,
            integration,
            new Detail.Attempt(
                Detail.Attempt.Trigger.FIRST, "first notification, attempt 2", Optional.empty())));
    sender.add(
        Event.of(
                at.plusSeconds(33),
                Event.Kind.DELIVERED,
                alerts,
                group,
                integration,
                new Detail.Sent("status 200", false))
            .with(new EventData.Sent(1)));
    sender.add(
        Event.of(at.plusSeconds(200), Event.Kind.RESOLVED, alert, new Detail.Note("by its sender"))
            .with(times));
    sender.add(
        Event.of(
                at.plusSeconds(330),
                Event.Kind.DELIVERED,
                alerts,
                group,
                integration,
                new Detail.Sent("status 200", false))
            .with(new EventData.Sent(0)));
  }
}
