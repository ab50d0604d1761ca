package tocsin.outbox;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.outbox.OutboxEntry.State;
import tocsin.replica.ReplicatedMap;

/// The outbox of the cluster. Confined to the loop of its map.
///
/// An entry is written when a notification cannot be delivered at once, when its contents change,
/// and when its attempts double. An outage of hours thus costs about a dozen writes for each group.
public final class Outbox {
  /// The limit on dead letters. The oldest are evicted and counted.
  private static final int MAX_DEAD = 10_000;

  /// How often the alerts of [#keepForLater] are written again, so that they do not expire.
  private static final Duration RENEW_INTERVAL = Duration.ofDays(1);

  private final ReplicatedMap<LogKey, OutboxEntry> map;
  private final EventLoop loop;
  private final OutboxMetrics metrics;
  private final List<BiConsumer<LogKey, OutboxEntry>> listeners = new ArrayList<>();

  /// An entry with its key.
  public record Entry(LogKey key, OutboxEntry outboxEntry) {}

  /// The alerts of an entry; see [OutboxEntry].
  public record Contents(Set<Fingerprint> firing, Set<Fingerprint> resolved, List<Alert> ends) {}

  /// How an attempt failed.
  public record Failure(State state, Instant since, int attempts, String reason, String cause) {}

  /// Creates the outbox with the entries that the map recovered.
  public Outbox(
      ReplicatedMap<LogKey, OutboxEntry> map, EventLoop loop, PrometheusRegistry registry) {
    this.map = map;
    this.loop = loop;
    this.metrics = new OutboxMetrics(registry);
    map.forEach((key, outboxEntry) -> metrics.count(IntegrationId.of(key), outboxEntry, 1));
    map.watch((key, before, after) -> {
      before.ifPresent(outboxEntry -> metrics.count(IntegrationId.of(key), outboxEntry, -1));
      after.ifPresent(outboxEntry -> metrics.count(IntegrationId.of(key), outboxEntry, 1));
      after.ifPresent(outboxEntry -> listeners.forEach(each -> each.accept(key, outboxEntry)));
    });
  }

  /// The outbox metrics.
  public OutboxMetrics metrics() {
    return metrics;
  }

  /// Adds a listener for local and replicated changes.
  public void listen(BiConsumer<LogKey, OutboxEntry> listener) {
    listeners.add(listener);
  }

  /// The entry of a key, in any state.
  public Optional<OutboxEntry> of(LogKey key) {
    return map.get(key);
  }

  /// The entry of a key, if it is pending or dead.
  public Optional<OutboxEntry> open(LogKey key) {
    return map.get(key).filter(OutboxEntry::isOpen);
  }

  /// Stores a waiting notification, or updates the alerts of its entry.
  public void waits(LogKey key, Instant since, Contents contents) {
    OutboxEntry before = open(key).orElse(null);
    if (before == null || isNewOutage(before, contents)) {
      write(key, new Failure(State.PENDING, since, 0, "", "queued"), contents);
    } else if (!before.has(contents.firing(), contents.resolved(), contents.ends())) {
      State state = before.state() == State.DEAD ? State.DEAD : State.PENDING;
      write(
          key,
          new Failure(state, before.since(), before.attempts(), before.reason(), before.cause()),
          contents);
    }
  }

  /// An alert that has had no attempt must not inherit the failure of alerts that have ended.
  private static boolean isNewOutage(OutboxEntry before, Contents contents) {
    return before.state() == State.DEAD
        && before.isAllResolved()
        && !before.firing().containsAll(contents.firing());
  }

  /// Whether a key has a dead letter with these alerts.
  public boolean isDead(LogKey key, Contents contents) {
    return of(key)
        .filter(entry -> entry.state() == State.DEAD)
        .filter(entry -> entry.has(contents.firing(), contents.resolved(), contents.ends()))
        .isPresent();
  }

  /// Records a failed attempt.
  public void failed(LogKey key, Failure failure, Contents contents) {
    Optional<OutboxEntry> before = open(key);
    boolean asBefore =
        before
            .filter(outboxEntry ->
                outboxEntry.state() == failure.state()
                    && outboxEntry.cause().equals(failure.cause())
                    && outboxEntry.has(contents.firing(), contents.resolved(), contents.ends())
                    && outboxEntry.attempts() > 0
                    && failure.attempts() < 2 * outboxEntry.attempts())
            .isPresent();
    if (!asBefore) {
      write(key, failure, contents);
    }
    if (failure.state() == State.DEAD && metrics.dead() > MAX_DEAD) {
      forgetOldestDead();
    }
  }

  private void write(LogKey key, Failure failure, Contents contents) {
    map.put(
        key,
        new OutboxEntry(
            failure.state(),
            failure.since(),
            loop.now(),
            failure.attempts(),
            contents.firing(),
            contents.resolved(),
            failure.reason(),
            failure.cause(),
            contents.ends()));
  }

  private void forgetOldestDead() {
    open().stream()
        .filter(entry -> entry.outboxEntry().state() == State.DEAD)
        .limit(MAX_DEAD / 10)
        .forEach(entry -> {
          metrics.evicted();
          close(entry.key(), State.SETTLED);
        });
  }

  /// Closes an entry that has nothing left to send.
  public void settle(LogKey key) {
    close(key, State.SETTLED);
  }

  /// Sets the resolved alerts that a key without an open entry keeps for its next notification.
  public void keepForLater(LogKey key, List<Alert> ends) {
    boolean isCurrent =
        of(key)
            .filter(entry -> entry.state() == State.SETTLED)
            .map(entry ->
                entry.has(Set.of(), Set.of(), ends)
                    && (ends.isEmpty() || entry.lastAt().plus(RENEW_INTERVAL).isAfter(loop.now())))
            .orElse(ends.isEmpty());
    if (!isCurrent && open(key).isEmpty()) {
      write(
          key,
          new Failure(State.SETTLED, loop.now(), 0, "", ""),
          new Contents(Set.of(), Set.of(), ends));
    }
  }

  /// Discards an entry, and returns whether there was one.
  public boolean drop(LogKey key) {
    return close(key, State.DROPPED);
  }

  /// Asks all members to retry an entry now, with a new deadline. Returns whether there is one.
  public boolean retry(LogKey key) {
    return close(key, State.ASKED);
  }

  private boolean close(LogKey key, State as) {
    Optional<OutboxEntry> outboxEntry = open(key);
    outboxEntry.ifPresent(found -> map.put(key, found.as(as, loop.now())));
    return outboxEntry.isPresent();
  }

  /// The pending and dead entries, oldest first.
  public List<Entry> open() {
    var open = new ArrayList<Entry>();
    map.forEach((key, outboxEntry) -> {
      if (outboxEntry.isOpen()) {
        open.add(new Entry(key, outboxEntry));
      }
    });
    open.sort(
        Comparator.comparing((Entry entry) -> entry.outboxEntry().since())
            .thenComparing(entry -> entry.key().toString()));
    return open;
  }
}
