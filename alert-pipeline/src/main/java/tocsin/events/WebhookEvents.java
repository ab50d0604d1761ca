package tocsin.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import tocsin.events.EventRecord.Span;
import tocsin.events.WebhookMessage.Cause;
import tocsin.events.WebhookMessage.Item;
import tocsin.events.WebhookOrigin.Repeats;
import tocsin.loop.EventLoop;

/// Turns the messages of Alertmanager and Grafana into events. Confined to the pipeline's loop.
///
/// These senders repeat whole groups, and say nothing of an alert that ends while they mute it. So
/// an alert also expires soon after the group in which it was last sent, or after three repeat
/// intervals without a message. Mere absence from a message ends nothing: two sites may share a
/// `groupKey`, and a restarted sender flushes partial groups.
///
/// An alert that is listed as firing always fires. If that was a late copy, its sender resolves it
/// again.
record WebhookEvents(Events events, EventRecords records, EventLoop loop) {
  private static final int MISSED_REPEATS = 3;

  /// The time for a sender to list an alert again that its resolved group lacked. One that has
  /// restarted knows an alert only once its Prometheus has repeated it. Higher lets an alert that
  /// ended while muted page for longer; lower resolves alerts that fire.
  private static final Duration LISTED_AGAIN = Duration.ofMinutes(10);

  CompletableFuture<Boolean> apply(EventSender sender, WebhookMessage message) {
    Map<EventKey, Item> firing = byKey(sender, message.firing());
    Map<EventKey, Item> resolved = byKey(sender, message.resolved());
    resolved.keySet().removeAll(firing.keySet());
    resolved.entrySet().removeIf(each -> endsOlderIncident(each.getKey(), each.getValue()));
    long group = EventKey.of(sender.name(), message.groupKey()).hash();
    List<WebhookOrigin> earlier =
        Stream.concat(firing.keySet().stream(), resolved.keySet().stream())
            .flatMap(this::origins)
            .filter(origin -> origin.group() == group && !message.groupKey().isEmpty())
            .toList();

    var writes = new ArrayList<CompletableFuture<?>>();
    var triggers = new ArrayList<CompletableFuture<Boolean>>();
    long listed = firing.keySet().stream().mapToLong(EventKey::hash).sum();
    Optional<WebhookOrigin> previous =
        earlier.stream().max(Comparator.comparing(each -> each.repeats().lastAt()));
    long lineage = previous.map(WebhookOrigin::lineage).orElse(group + listed);
    // A sender sends a refused message again at its next flush, so the gap after it is no repeat.
    long content = message.invalid() == 0 ? listed : ~listed;
    Repeats repeats = new Repeats(content, loop.now(), List.of());
    if (previous.isPresent()) {
      Repeats last = previous.get().repeats();
      boolean mayRepeat = message.mayRepeat() && wereAdmitted(firing.keySet(), last);
      repeats = last.next(content, mayRepeat, loop.now());
    }
    for (var each : firing.entrySet()) {
      Item item = each.getValue();
      var origin = new WebhookOrigin(latestStart(each.getKey(), item), group, lineage, repeats);
      triggers.add(events.trigger(each.getKey(), item.alert(), terms(sender, message, origin)));
    }
    resolved.forEach((key, item) -> {
      Optional<Span> incident =
          item.endsAt().map(end -> new Span(item.startsAt().orElse(Instant.EPOCH), end));
      writes.add(events.resolve(key, item.alert().labels(), EventText.BY_SENDER, incident));
    });
    if (message.endsGroup()) {
      for (EventKey key : sentWith(sender, earlier)) {
        writes.add(events.expireBy(key, loop.now().plus(LISTED_AGAIN)));
      }
    }
    writes.addAll(triggers);
    return Events.all(writes).thenApply(_ -> triggers.stream().allMatch(CompletableFuture::join));
  }

  private static Map<EventKey, Item> byKey(EventSender sender, List<Item> items) {
    var all = new LinkedHashMap<EventKey, Item>();
    items.forEach(item -> all.put(EventKey.of(sender.name(), item.sent()), item));
    return all;
  }

  /// Whether a group's last message has stored all these alerts, and so a limit has refused none.
  private boolean wereAdmitted(Set<EventKey> keys, Repeats last) {
    return keys.stream()
        .allMatch(key -> origins(key).anyMatch(each -> each.repeats().equals(last)));
  }

  private Stream<WebhookOrigin> origins(EventKey key) {
    return records.get(key).open().stream().flatMap(trigger -> trigger.origin().stream());
  }

  /// A sender that restarts without its state sends a group again, long before its interval. So
  /// unless it says why it sends, one gap proves nothing.
  private static Events.Terms terms(
      EventSender sender, WebhookMessage message, WebhookOrigin origin) {
    Optional<Duration> interval =
        origin.repeats().interval(message.cause() == Cause.UNKNOWN ? 2 : 1);
    Duration lifetime =
        interval.map(each -> each.multipliedBy(MISSED_REPEATS)).orElse(sender.timeout());
    if (lifetime.compareTo(sender.timeout()) >= 0) {
      return new Events.Terms(sender.timeout(), "", Optional.of(origin));
    }
    String remark = ", after three of its sender's repeat intervals";
    return new Events.Terms(lifetime, remark, Optional.of(origin));
  }

  /// The keys that are still open, and were last sent together with these.
  private Set<EventKey> sentWith(EventSender sender, List<WebhookOrigin> origins) {
    var keys = new LinkedHashSet<EventKey>();
    origins.stream()
        .map(WebhookOrigin::lineage)
        .distinct()
        .forEach(lineage -> keys.addAll(records.inLineage(lineage)));
    keys.removeIf(key -> !key.sender().equals(sender.name()) || records.get(key).open().isEmpty());
    return keys;
  }

  private Optional<Instant> latestStart(EventKey key, Item item) {
    return Stream.concat(item.startsAt().stream(), openStarts(key)).max(Comparator.naturalOrder());
  }

  private Stream<Instant> openStarts(EventKey key) {
    return origins(key).flatMap(origin -> origin.start().stream());
  }

  /// Whether a resolved alert began and ended before the incident that is open.
  private boolean endsOlderIncident(EventKey key, Item item) {
    if (item.startsAt().isEmpty() || item.endsAt().isEmpty()) {
      return false;
    }
    return openStarts(key)
        .anyMatch(
            open -> item.startsAt().get().isBefore(open) && !item.endsAt().get().isAfter(open));
  }
}
