package tocsin.server.member.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.rules.AlertChanges;

/// Passes the alerts of rules to the pipeline one batch at a time, as a client of the API would.
/// Without this backpressure, a rule with a huge result fills the queues to the disk and the peers,
/// and every other alert waits behind it.
///
/// A batch is shared among the waiting alert names. Only the newest version of an incident is kept,
/// and the incidents of one label set stay in order. The rules' memory limit bounds the label sets.
/// Beyond [#MAX_FURTHER_INCIDENTS], incidents go to the pipeline at once, whose limits count what
/// they reject. The ends that have an [EndOrder] share one lane, in place of their names'. Confined
/// to the pipeline's loop.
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

  /// The lane that keeps an [EndOrder].
  private static final String IN_ORDER = "";

  private final EventLoop loop;
  private final BiFunction<Kind, List<Alert>, CompletableFuture<?>> store;
  private final SequencedMap<String, SequencedMap<Labels, List<Item>>> lanes =
      new LinkedHashMap<>();
  private int inFlight;
  private int furtherIncidents;

  /// What the pipeline is to do with an alert.
  enum Kind {
    HOLD,
    ALERT,
    MISSED
  }

  private record Item(Alert alert, Kind kind) {
    Labels labels() {
      return alert.labels();
    }

    /// A resolution stays ahead of the next incident.
    boolean isReplacedBy(Item next) {
      return kind == Kind.ALERT
          && next.kind == Kind.ALERT
          && (!alert.isResolved(alert.updatedAt())
              || alert.startsAt().equals(next.alert.startsAt()));
    }
  }

  RuleAlertQueue(EventLoop loop, BiFunction<Kind, List<Alert>, CompletableFuture<?>> store) {
    this.loop = loop;
    this.store = store;
  }

  /// Adds the alerts and incidents, and the holds that end an inhibition of other ending alerts.
  void add(AlertChanges changes, EndOrder ends) {
    var items = new ArrayList<Item>();
    changes.held().stream()
        .filter(held -> ends.inhibits(held.labels()))
        .forEach(held -> items.add(new Item(held, Kind.HOLD)));
    changes.ended().forEach(alert -> items.add(new Item(alert, Kind.ALERT)));
    changes.missed().forEach(alert -> items.add(new Item(alert, Kind.MISSED)));
    changes.overtaken().forEach(alert -> items.add(new Item(alert, Kind.MISSED)));
    changes.current().forEach(alert -> items.add(new Item(alert, Kind.ALERT)));
    items.sort(Comparator.comparingInt(item -> -ends.depth(item.labels())));
    if (items.size() <= SMALL_RESULT && items.stream().noneMatch(this::hasToWait)) {
      var _ = store(items);
      return;
    }
    for (Item item : items) {
      Labels labels = item.labels();
      enqueue(item, ends.includes(labels) || (ends.ends(labels) && waitsInOrder(labels)));
    }
    send();
  }

  private boolean hasToWait(Item item) {
    return lanes.containsKey(item.alert().name()) || waitsInOrder(item.labels());
  }

  private boolean waitsInOrder(Labels alert) {
    return lanes.containsKey(IN_ORDER) && lanes.get(IN_ORDER).containsKey(alert);
  }

  /// Takes what waits for an alert out of a lane.
  private List<Item> remove(String lane, Labels alert) {
    SequencedMap<Labels, List<Item>> alerts = lanes.get(lane);
    List<Item> removed = alerts == null ? null : alerts.remove(alert);
    if (alerts != null && alerts.isEmpty()) {
      lanes.remove(lane);
    }
    return removed == null ? new ArrayList<>(1) : removed;
  }

  private void enqueue(Item item, boolean inOrder) {
    String name = item.alert().name();
    List<Item> moved = remove(inOrder ? name : IN_ORDER, item.labels());
    List<Item> waiting =
        lanes
            .computeIfAbsent(inOrder ? IN_ORDER : name, _ -> new LinkedHashMap<>())
            .computeIfAbsent(item.labels(), _ -> moved);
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
      int round = seen.merge(item.labels(), 1, Integer::sum) - 1;
      if (round == rounds.size()) {
        rounds.add(new ArrayList<>());
      }
      rounds.get(round).add(item);
    }
    var writes = new ArrayList<CompletableFuture<?>>();
    for (List<Item> round : rounds) {
      for (Kind kind : Kind.values()) {
        List<Alert> alerts =
            round.stream().filter(item -> item.kind() == kind).map(Item::alert).toList();
        if (!alerts.isEmpty()) {
          writes.add(store.apply(kind, alerts));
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
              long pause = lanes.isEmpty() ? 0 : PAUSE_FACTOR * (loop.monotonicNanos() - start);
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
    while (batch.size() < limit && !lanes.isEmpty()) {
      var lane = lanes.pollFirstEntry();
      List<Item> ofLabels = lane.getValue().pollFirstEntry().getValue();
      furtherIncidents -= ofLabels.size() - 1;
      batch.addAll(ofLabels);
      if (!lane.getValue().isEmpty()) {
        lanes.put(lane.getKey(), lane.getValue());
      }
    }
    return batch;
  }
}
