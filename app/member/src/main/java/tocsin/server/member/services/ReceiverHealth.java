package tocsin.server.member.services;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.integration.Degradation;
import tocsin.integration.ProviderNotifier;
import tocsin.notify.Destination;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.outbox.Health;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry.State;

/// The health and backlog of each integration.
public final class ReceiverHealth {
  private ReceiverHealth() {}

  /// One integration.
  ///
  /// @param queued groups in this member's queue
  /// @param pending the cluster's outbox entries that will be retried
  /// @param dead the cluster's dead letters
  /// @param oldest the age of the oldest entry
  /// @param pausedUntil the end of a `Retry-After` pause
  /// @param degradations the latest of each cause on this member, most serious first
  public record Line(
      IntegrationId place,
      boolean sendResolved,
      Health health,
      int queued,
      int pending,
      int dead,
      Duration oldest,
      Optional<Instant> pausedUntil,
      List<Degradation> degradations) {}

  private static final class Backlog {
    private int pending;
    private int dead;
    private Duration oldest = Duration.ZERO;
  }

  /// All integrations, in configuration order.
  static List<Line> of(
      List<Receiver> receivers,
      List<Outbox.Entry> entries,
      List<Destination> destinations,
      Instant now) {
    Map<IntegrationId, Backlog> backlogs = new HashMap<>();
    for (Outbox.Entry entry : entries) {
      Backlog backlog = backlogs.computeIfAbsent(IntegrationId.of(entry.key()), _ -> new Backlog());
      Duration age = Duration.between(entry.outboxEntry().since(), now);
      backlog.oldest = age.compareTo(backlog.oldest) > 0 ? age : backlog.oldest;
      if (entry.outboxEntry().state() == State.DEAD) {
        backlog.dead++;
      } else {
        backlog.pending++;
      }
    }
    Map<IntegrationId, Destination> known = new HashMap<>();
    destinations.forEach(each -> known.put(each.place(), each));
    var lines = new ArrayList<Line>();
    for (Receiver receiver : receivers) {
      for (Integration each : receiver.integrations()) {
        var place = new IntegrationId(receiver.name(), each.name(), each.index());
        lines.add(
            line(
                place,
                each,
                Optional.ofNullable(known.get(place)),
                backlogs.getOrDefault(place, new Backlog()),
                now));
      }
    }
    return lines;
  }

  private static Line line(
      IntegrationId place,
      Integration integration,
      Optional<Destination> known,
      Backlog backlog,
      Instant now) {
    return new Line(
        place,
        integration.sendResolved(),
        known.map(Destination::health).orElse(Health.UNKNOWN),
        known.map(Destination::queued).orElse(0),
        backlog.pending,
        backlog.dead,
        backlog.oldest,
        known.map(Destination::pausedUntil).filter(until -> until.isAfter(now)),
        integration.notifier() instanceof ProviderNotifier notifier
            ? notifier.degradations()
            : List.of());
  }
}
