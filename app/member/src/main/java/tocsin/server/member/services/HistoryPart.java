package tocsin.server.member.services;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.history.DeliveryStats;
import tocsin.history.DiskHistory;
import tocsin.history.EventStore;
import tocsin.history.HistoryReplication;
import tocsin.notify.Destination;
import tocsin.outbox.Health;
import tocsin.server.member.cluster.MeshPart;

/// Reads the alert history of the whole cluster.
///
/// @param replication empty if clustering is off
public record HistoryPart(
    DiskHistory disk, Optional<HistoryReplication> replication, MeshPart mesh) {

  /// How long a query waits for the peers' latest events before it answers without them.
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  EventStore store() {
    return disk.store();
  }

  /// Brings the store up to date, and returns the reasons that it may not be.
  List<String> synchronize() throws InterruptedException {
    var warnings = new ArrayList<String>();
    if (!disk.flush()) {
      warnings.add("This member has not stored its latest events yet");
    }
    if (replication.isEmpty()) {
      return warnings;
    }
    replication
        .get()
        .catchUp(CATCH_UP_TIMEOUT)
        .forEach(peer ->
            warnings.add(
                "Member " + store().host(peer) + " did not send its latest events in time"));
    Set<String> sharing = replication.get().peers();
    mesh.peers().stream()
        .filter(peer -> !sharing.contains(peer.name()))
        .forEach(peer ->
            warnings.add(
                "The member at "
                    + peer.address()
                    + " does not share its history; it may run an older"
                    + " version"));
    if (mesh.unreachablePeers() > 0) {
      warnings.add(
          "The latest events of "
              + mesh.unreachablePeers()
              + (mesh.unreachablePeers() == 1 ? " unreachable member" : " unreachable members")
              + " may be missing");
    }
    return warnings;
  }

  /// Adds the results of other members' attempts to this member's view of a destination.
  ///
  /// @param outboxAttempts the failed attempts of its undelivered notifications
  Destination withClusterHealth(Destination local, long outboxAttempts) {
    return store()
        .deliveries()
        .of(local.place().toString())
        .map(recorded ->
            new Destination(
                local.place(),
                local.terms(),
                merge(local.health(), recorded, outboxAttempts),
                local.queued(),
                local.pausedUntil()))
        .orElse(local);
  }

  private static Health merge(Health local, DeliveryStats.Summary recorded, long outboxAttempts) {
    Optional<Instant> success =
        Stream.concat(local.lastSuccess().stream(), recorded.lastSuccess().stream())
            .max(Comparator.naturalOrder());
    Optional<Health.Failure> failure =
        Stream.concat(
                local.lastFailure().stream(),
                recorded
                    .lastFailure()
                    .map(last -> new Health.Failure(last.at(), last.reason(), last.cause()))
                    .stream())
            .max(Comparator.comparing(Health.Failure::at));
    boolean failing =
        failure.filter(last -> last.at().isAfter(success.orElse(Instant.MIN))).isPresent();
    return new Health(
        success,
        failure,
        Math.max(local.attempts(), recorded.attempts()),
        failing ? Math.max(local.failures(), outboxAttempts) : 0,
        local.latency());
  }
}
