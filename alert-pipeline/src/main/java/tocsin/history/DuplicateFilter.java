package tocsin.history;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.replica.Replication;

/// Drops what another member has recorded too. Every member groups and mutes every alert, but an
/// attempt belongs to its sender alone. Expects events in time order, in either direction.
final class DuplicateFilter implements Predicate<StoredEvent> {
  static final Duration WINDOW = Replication.CLOCKS_APART;
  private static final int MAX_REMEMBERED = 10_000;

  /// @param alerts a sum of fingerprints, since members list them in different orders
  private record Key(Event.Kind kind, long alerts, int contentHash) {}

  private final EventQuery query;
  private final Map<String, Long> coverage;
  private final LinkedHashMap<Key, StoredEvent.Position> recent = new LinkedHashMap<>();

  DuplicateFilter(EventQuery query, Map<String, Long> coverage) {
    this.query = query;
    this.coverage = coverage;
  }

  @Override
  public boolean test(StoredEvent stored) {
    return switch (stored.event().kind()) {
      case CLAIMED, DELIVERED, RETRIED, FAILED, EVENTS_LOST -> true;
      case DELIVERED_BY_PEER -> !showsSendersOwnEvent(stored) && isFirst(stored);
      default -> isFirst(stored);
    };
  }

  /// A peer's view of a delivery matters only if the sender was lost before its events were copied.
  private boolean showsSendersOwnEvent(StoredEvent stored) {

    return query.kinds().contains(Event.Kind.DELIVERED)
        && stored.event().description() instanceof Detail.SentByPeer sender
        && stored.event().at().toEpochMilli()
            <= coverage.getOrDefault(sender.member(), Long.MIN_VALUE);
  }

  private boolean isFirst(StoredEvent stored) {
    Key key = key(stored.event());
    StoredEvent.Position seen = recent.get(key);
    if (seen != null
        && seen.member() != stored.position().member()
        && Duration.between(seen.at(), stored.event().at()).abs().compareTo(WINDOW) <= 0) {
      return false;
    }
    recent.putLast(key, stored.position());
    if (recent.size() > MAX_REMEMBERED) {
      recent.pollFirstEntry();
    }
    return true;
  }

  private Key key(Event event) {
    long alerts = 0;
    for (Fingerprint alert : event.alerts()) {
      if (query.alerts().isEmpty() || query.alerts().get().contains(alert)) {
        alerts += alert.bits();
      }
    }
    return new Key(
        event.kind(),
        alerts,
        Objects.hash(event.group(), event.receiver(), event.detail(), event.data()));
  }
}
