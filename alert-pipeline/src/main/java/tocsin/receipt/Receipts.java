package tocsin.receipt;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.Recorder;
import tocsin.history.detail.Detail;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.outbox.IntegrationId;
import tocsin.reason.Reason;
import tocsin.replica.ReplicatedMap;

/// The receipts of all members. Confined to the loop of its map.
public final class Receipts {
  private final ReplicatedMap<String, Receipt> map;
  private final EventLoop loop;
  private final Recorder history;
  private final Counter outcomes;
  private final Map<LogKey, Map<String, Receipt>> byDelivery = new HashMap<>();

  /// Receipts over the map of this member.
  public Receipts(
      ReplicatedMap<String, Receipt> map,
      EventLoop loop,
      Recorder history,
      PrometheusRegistry registry) {
    this.map = map;
    this.loop = loop;
    this.history = history;
    this.outcomes =
        Counter.builder()
            .name("tocsin_notification_outcomes_total")
            .help("Outcomes of calls, SMS and Pushover alarms that this member" + " recorded.")
            .labelNames("outcome")
            .register(registry);
    EnumSet.complementOf(EnumSet.of(Receipt.State.OPEN))
        .forEach(state -> outcomes.initLabelValues(state.label()));
    map.forEach((_, receipt) -> index(receipt));
    map.watch((_, before, after) -> {
      before.ifPresent(this::unindex);
      after.ifPresent(this::index);
    });
  }

  private void index(Receipt receipt) {
    for (String group : receipt.groups().keySet()) {
      byDelivery
          .computeIfAbsent(receipt.logKey(group), _ -> new HashMap<>())
          .put(receipt.key(), receipt);
    }
  }

  private void unindex(Receipt receipt) {
    for (String group : receipt.groups().keySet()) {
      byDelivery.computeIfPresent(
          receipt.logKey(group),
          (_, receipts) -> {
            receipts.remove(receipt.key());
            return receipts.isEmpty() ? null : receipts;
          });
    }
  }

  /// Calls a listener with each receipt, and then with local and replicated changes.
  public void listen(Consumer<Receipt> listener) {
    map.forEach((_, receipt) -> listener.accept(receipt));
    map.watch((_, _, after) -> after.ifPresent(listener));
  }

  /// Stores a receipt.
  public void add(Receipt receipt) {
    var _ = map.put(receipt.key(), receipt);
  }

  /// The receipt with a key, if it has no outcome yet.
  public Optional<Receipt> open(String key) {
    return map.get(key).filter(receipt -> receipt.state() == Receipt.State.OPEN);
  }

  /// The receipts of a group and integration.
  public Stream<Receipt> of(LogKey key) {
    return byDelivery.getOrDefault(key, Map.of()).values().stream();
  }

  /// The newest receipt of these places with a reply key.
  Optional<Receipt> withReplyKey(Set<IntegrationId> places, String replyKey) {
    var found = new ArrayList<Receipt>();
    map.forEach((_, receipt) -> {
      if (!replyKey.isEmpty()
          && receipt.ticket().replyKey().equals(replyKey)
          && places.contains(receipt.place())) {
        found.add(receipt);
      }
    });
    return found.stream().max(Comparator.comparing(Receipt::at));
  }

  /// Whether a request that was made at this time or later has reached nobody.
  public boolean hasFailed(LogKey key, Instant since) {
    return of(key)
        .anyMatch(
            receipt -> !receipt.at().isBefore(since) && receipt.state().failure().isPresent());
  }

  /// Records an outcome, unless one that wins over it is known.
  ///
  /// @return the receipt, if it has changed
  public Optional<Receipt> end(String key, FollowUp.Ended outcome) {
    Optional<Receipt> replaced =
        map.get(key).filter(known -> known.state().compareTo(outcome.state()) < 0);
    replaced.ifPresent(known -> {
      add(known.with(outcome));
      outcomes.labelValues(outcome.state().label()).inc();
      known.groups().keySet().stream()
          .sorted()
          .forEach(group -> history.add(event(known, group, outcome)));
    });
    return replaced.map(known -> known.with(outcome));
  }

  /// Uses existing kinds, because a peer cannot read an event of a kind that it lacks.
  private Event event(Receipt receipt, String group, FollowUp.Ended outcome) {
    Optional<Reason> failure = outcome.state().failure();
    Event event =
        Event.of(
            loop.now(),
            failure.isPresent() ? Event.Kind.FAILED : Event.Kind.HELD,
            receipt.groups().getOrDefault(group, Set.of()).stream().sorted().toList(),
            group,
            receipt.place().toString(),
            new Detail.Held(failure.orElse(Reason.SENT), outcome.text()));
    return failure.isPresent() ? event.with(new EventData.Failure("other", outcome.text())) : event;
  }
}
