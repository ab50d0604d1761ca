package tocsin.server.member.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

/// Passes the alerts of rules to the pipeline one batch at a time, as a client of the API would.
/// Without this backpressure, a rule with a huge result fills the queues to the disk and the peers,
/// and every other alert waits behind it.
///
/// A batch is shared among the waiting alert names. Only the newest version of an incident is kept,
/// and the incidents of one label set stay in order. The rules' memory limit bounds the label sets.
/// Beyond [#MAX_FURTHER_INCIDENTS], incidents go to the pipeline at once, whose limits count what
/// they reject. Confined to the pipeline's loop.
final class RuleAlertQueue {
  static final int BATCH = 256;

  /// A stuck disk must not stop alerts, which are sent from memory meanwhile.
  static final Duration BATCH_TIMEOUT = ClusterTiming.DEFAULT.ackTimeout();

  /// While alerts wait, each batch is followed by a pause of this many times its duration. Only one
  /// peer acknowledges a batch, and the others must keep up too.
  static final int PAUSE_FACTOR = 2;

  /// Results up to this size do not wait.
  private static final int SMALL_RESULT = 16;

  /// The waiting incidents that follow another of their label set.
  static final int MAX_FURTHER_INCIDENTS = 10_000;

  private final EventLoop loop;
  private final Function<List<Alert>, CompletableFuture<?>> store;
  private final Function<List<Alert>, CompletableFuture<?>> storeMissed;
  private final SequencedMap<String, SequencedMap<Labels, List<Item>>> byName =
      new LinkedHashMap<>();
  private int inFlight;
  private int furtherIncidents;

  private record Item(Alert alert, boolean missed) {
    /// A resolution stays ahead of the next incident.
    boolean isReplacedBy(Item next) {
      return !missed
          && !next.missed
          && (!alert.isResolved(alert.updatedAt())
              || alert.startsAt().equals(next.alert.startsAt()));
    }
  }

  RuleAlertQueue(
      EventLoop loop,
      Function<List<Alert>, CompletableFuture<?>> store,
      Function<List<Alert>, CompletableFuture<?>> storeMissed) {
    this.loop = loop;
    this.store = store;
    this.storeMissed = storeMissed;
  }

  void add(List<Alert> alerts) {
    add(alerts, false);
  }

  void addMissed(List<Alert> incidents) {
    add(incidents, true);
  }

  private void add(List<Alert> alerts, boolean missed) {
    List<Item> items = alerts.stream().map(alert -> new Item(alert, missed)).toList();
    if (alerts.size() <= SMALL_RESULT
        && alerts.stream().map(Alert::name).noneMatch(byName::containsKey)) {
      var _ = store(items);
      return;
    }
    items.forEach(this::enqueue);
    send();
  }

  private void enqueue(Item item) {
    List<Item> waiting =
        byName
            .computeIfAbsent(item.alert().name(), _ -> new LinkedHashMap<>())
            .computeIfAbsent(item.alert().labels(), _ -> new ArrayList<>(1));
    if (!waiting.isEmpty()) {
      if (waiting.getLast().isReplacedBy(item)) {
        waiting.removeLast();
      } else if (furtherIncidents < MAX_FURTHER_INCIDENTS) {
        furtherIncidents++;
      } else {
        furtherIncidents -= waiting.size() - 1;
        var _ = store(waiting);
        waiting.clear();
      }
    }
    waiting.add(item);
  }

  /// Stores items in as few calls as their order allows. The pipeline must have stored one incident
  /// of a label set before it can tell whether the next has to wait.
  private CompletableFuture<?> store(List<Item> items) {
    var rounds = new ArrayList<List<Item>>();
    var seen = new HashMap<Labels, Integer>();
    for (Item item : items) {
      int round = seen.merge(item.alert().labels(), 1, Integer::sum) - 1;
      if (round == rounds.size()) {
        rounds.add(new ArrayList<>());
      }
      rounds.get(round).add(item);
    }
    var writes = new ArrayList<CompletableFuture<?>>();
    for (List<Item> round : rounds) {
      for (boolean missed : List.of(false, true)) {
        List<Alert> alerts =
            round.stream().filter(item -> item.missed() == missed).map(Item::alert).toList();
        if (!alerts.isEmpty()) {
          writes.add((missed ? storeMissed : store).apply(alerts));
        }
      }
    }
    return CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new));
  }

  private void send() {
    List<Item> batch = take(BATCH - inFlight);
    if (batch.isEmpty()) {
      return;
    }
    inFlight += batch.size();
    long start = loop.monotonicNanos();
    var finished = new CompletableFuture<Void>();
    EventLoop.Timer timeout = loop.after(BATCH_TIMEOUT, () -> finished.complete(null));
    var _ =
        finished.thenRun(() ->
            loop.executeUnbounded(() -> {
              timeout.cancel();
              long pause = byName.isEmpty() ? 0 : PAUSE_FACTOR * (loop.monotonicNanos() - start);
              loop.after(Duration.ofNanos(pause), () -> release(batch.size()));
            }));
    var _ = store(batch).whenComplete((_, _) -> finished.complete(null));
  }

  private void release(int alerts) {
    inFlight -= alerts;
    send();
  }

  private List<Item> take(int limit) {
    var batch = new ArrayList<Item>();
    while (batch.size() < limit && !byName.isEmpty()) {
      var name = byName.pollFirstEntry();
      List<Item> ofLabels = name.getValue().pollFirstEntry().getValue();
      furtherIncidents -= ofLabels.size() - 1;
      batch.addAll(ofLabels);
      if (!name.getValue().isEmpty()) {
        byName.put(name.getKey(), name.getValue());
      }
    }
    return batch;
  }
}
