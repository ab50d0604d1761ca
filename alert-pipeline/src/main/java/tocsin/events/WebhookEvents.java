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
import tocsin.duration.Instants;
import tocsin.events.EventRecord.Span;
import tocsin.events.EventRecord.Trigger;
import tocsin.events.WebhookMessage.Cause;
import tocsin.events.WebhookMessage.Item;
import tocsin.events.WebhookOrigin.Repeats;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

/// Turns the messages of Alertmanager and Grafana into events. Confined to the pipeline's loop.
///
/// These senders repeat whole groups, may deliver a copy late, and say nothing of an alert that
/// ends while they mute it. So an alert also ends with the group in which it was last sent, or
/// after three repeat intervals without a message. Mere absence from a message ends nothing: two
/// sites may share a `groupKey`, and a restarted sender flushes partial groups.
record WebhookEvents(Events events, EventRecords records, EventLoop loop) {
  private static final int MISSED_REPEATS = 3;

  /// For how long after a resolution an older message is expected. A sender retries for its
  /// `group_interval`, and this is the default.
  private static final Duration LATE = Duration.ofMinutes(5);

  private static final String WITH_GROUP =
      "Resolved with its group, whose last message did not list it.";

  CompletableFuture<Boolean> apply(EventSender sender, WebhookMessage message) {
    Map<EventKey, Item> firing = byKey(sender, message.firing());
    Map<EventKey, Item> resolved = byKey(sender, message.resolved());
    resolved.keySet().removeAll(firing.keySet());
    firing.entrySet().removeIf(each -> isOfOlderIncident(each.getKey(), each.getValue()));
    resolved.entrySet().removeIf(each -> endsOlderIncident(each.getKey(), each.getValue()));
    long group = EventKey.of(sender.name(), message.groupKey()).hash();
    List<WebhookOrigin> earlier =
        Stream.concat(firing.keySet().stream(), resolved.keySet().stream())
            .flatMap(key -> records.get(key).open().stream())
            .flatMap(trigger -> trigger.origin().stream())
            .filter(origin -> origin.group() == group && !message.groupKey().isEmpty())
            .toList();

    var writes = new ArrayList<CompletableFuture<?>>();
    var triggers = new ArrayList<CompletableFuture<Boolean>>();
    long listed = firing.keySet().stream().mapToLong(EventKey::hash).sum();
    Optional<WebhookOrigin> previous =
        earlier.stream().max(Comparator.comparing(each -> each.repeats().lastAt()));
    long lineage = previous.map(WebhookOrigin::lineage).orElse(group + listed);
    // A resolution in a message explains it, even if the same alerts fire as before.
    boolean mayRepeat = message.cause() != Cause.CHANGE && message.resolved().isEmpty();
    Repeats repeats =
        previous
            .map(each -> each.repeats().next(listed, mayRepeat, loop.now()))
            .orElse(new Repeats(listed, loop.now(), List.of()));
    firing.forEach((key, item) -> {
      var origin = new WebhookOrigin(latestStart(key, item), group, lineage, repeats);
      triggers.add(
          events.trigger(key, item.alert(), terms(sender, message, origin, firesFrom(key, item))));
    });
    resolved.forEach((key, item) -> {
      Optional<Span> incident =
          item.endsAt().map(end -> new Span(item.startsAt().orElse(Instant.EPOCH), end));
      writes.add(events.resolve(key, item.alert().labels(), EventText.BY_SENDER, incident));
    });
    if (message.isResolved() && message.firing().isEmpty()) {
      for (EventKey key : sentWith(sender, earlier)) {
        writes.add(events.resolve(key, Labels.EMPTY, WITH_GROUP, Optional.empty()));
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

  /// A sender that restarts without its state sends a group again, long before its interval. So
  /// unless it says why it sends, one gap proves nothing.
  private static Events.Terms terms(
      EventSender sender, WebhookMessage message, WebhookOrigin origin, Optional<Instant> from) {
    Optional<Duration> interval =
        origin.repeats().interval(message.cause() == Cause.UNKNOWN ? 2 : 1);
    Duration lifetime =
        interval.map(each -> each.multipliedBy(MISSED_REPEATS)).orElse(sender.timeout());
    if (lifetime.compareTo(sender.timeout()) >= 0) {
      return new Events.Terms(sender.timeout(), "", Optional.of(origin), from);
    }
    String remark = ", after three of its sender's repeat intervals";
    return new Events.Terms(lifetime, remark, Optional.of(origin), from);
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
    return records.get(key).open().stream().map(Trigger::sentStart).flatMap(Optional::stream);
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

  /// Whether a firing alert began before the incident that has just ended, or before the end of an
  /// incident that another has followed.
  private boolean isOfOlderIncident(EventKey key, Item item) {
    if (firesFrom(key, item).isEmpty()) {
      return false;
    }
    Span ended = records.get(key).reported().orElseThrow();
    return item.startsAt().orElseThrow().isBefore(ended.start())
        || openStarts(key).anyMatch(open -> !open.isBefore(ended.end()));
  }

  /// Present for a firing alert that began before its last reported end, shortly after that report.
  /// It may be a late copy, which its sender follows with another resolution. But the alert may
  /// also have expired at the sender and returned with its old start, so it fires unless that
  /// happens.
  private Optional<Instant> firesFrom(EventKey key, Item item) {
    EventRecord record = records.get(key);
    Optional<Instant> end = record.reported().map(Span::end);
    if (end.isEmpty() || item.startsAt().filter(end.get()::isAfter).isEmpty()) {
      return Optional.empty();
    }
    Instant now = loop.now();
    return record
        .resolution()
        .filter(each -> !Instants.isFromFuture(each.at(), now))
        .map(each -> each.at().plus(LATE))
        .filter(now::isBefore);
  }
}
