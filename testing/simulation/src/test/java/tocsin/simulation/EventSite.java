package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool.Description;
import tocsin.events.EventSender;
import tocsin.events.Events;
import tocsin.events.WebhookMessage;
import tocsin.events.WebhookMessage.Cause;
import tocsin.events.WebhookMessage.Item;
import tocsin.labels.Labels;

/// Whole members with the event sender `probe`, and a pager. Each key is an alert's `instance`.
final class EventSite implements AutoCloseable {
  static final String SENDERS = "event_senders: {probe: {routing_key: %s, labels: {%s}}}";

  private static final String KEY = "k".repeat(32);
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: [alertname, instance], group_wait: 5s, group_interval: 20s}
      receivers: [{name: pager, webhook_configs: [{url: 'http://pager.example'}]}]
      """;

  final SimCluster cluster;

  /// What the pager has got, such as `+shop` and `-shop`.
  final List<String> pages = new ArrayList<>();

  /// For each alert, whether the pager last heard that it fires.
  final Map<Labels, Boolean> lastHeard = new TreeMap<>();

  EventSite(SplittableRandom random, int members) {
    cluster = new SimCluster(random, members);
    cluster.setup.deliverTo((_, sent) -> {
      for (Alert alert : sent.alerts()) {
        boolean fires = !alert.isResolved(sent.now());
        lastHeard.put(alert.labels(), fires);
        pages.add((fires ? "+" : "-") + alert.labels().find("instance").orElse(alert.name()));
      }
    });
    labels("");
  }

  /// Sets the sender's `labels` for the next start or reload.
  void labels(String labels) {
    settings(SENDERS.formatted(KEY, labels));
  }

  void settings(String own) {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, own, "groups: []");
  }

  EventSite start() {
    cluster.startAll();
    pass(30);
    return this;
  }

  void pass(long seconds) {
    cluster.time.advance(Duration.ofSeconds(seconds));
  }

  Instant now() {
    return cluster.time.now();
  }

  SimMember member(String name) {
    return cluster.live().get(name);
  }

  /// Completes when the member would respond with 202.
  CompletableFuture<?> send(
      String name, BiFunction<Events, EventSender, CompletableFuture<?>> event) {
    SimMember member = member(name);
    return CompletableFuture.supplyAsync(
            () -> member.member().config().settings().eventSenders().getFirst(), member.loop())
        .thenCompose(sender -> event.apply(member.pipeline().events(), sender));
  }

  /// Lets time pass until a request is answered, as a sender does before its next event.
  void await(CompletableFuture<?> response) {
    for (int i = 0; i < 3_000 && !response.isDone(); i++) {
      cluster.time.advance(Duration.ofMillis(10));
    }
    var _ = response.resultNow();
  }

  CompletableFuture<?> trigger(String member, String key, String severity, String summary) {
    Labels labels = Labels.of("dedup_key", key, "instance", key, "severity", severity);
    return send(
        member,
        (events, sender) ->
            events.trigger(
                sender,
                new Description(sender.labelsOf(labels), Labels.of("summary", summary), ""),
                false));
  }

  CompletableFuture<?> trigger(String member, String key) {
    return trigger(member, key, "critical", "down");
  }

  CompletableFuture<?> resolve(String member, String key) {
    return send(member, (events, sender) -> events.resolve(sender, key));
  }

  CompletableFuture<?> acknowledge(String member, String key) {
    return send(member, (events, sender) -> events.acknowledge(sender, key));
  }

  /// An alert in a webhook's message. It is resolved if it has an end.
  record Sent(String key, Instant start, Optional<Instant> end) {
    Sent(String key, Instant start) {
      this(key, start, Optional.empty());
    }

    Sent endingAt(Instant time) {
      return new Sent(key, start, Optional.of(time));
    }

    private Item item(EventSender sender) {
      Labels labels =
          key.equals("Watchdog")
              ? Labels.of("alertname", key)
              : Labels.of("alertname", "DiskFull", "instance", key);
      return new Item(
          labels,
          new Description(sender.labelsOf(labels), Labels.EMPTY, ""),
          Optional.of(start),
          end);
    }
  }

  CompletableFuture<?> report(String member, String group, Cause cause, Sent... alerts) {
    return report(member, group, cause, 0, 0, alerts);
  }

  /// @param truncated the number of further alerts that the sender has left out
  /// @param invalid the number of further alerts that the member has refused
  CompletableFuture<?> report(
      String member, String group, Cause cause, int truncated, int invalid, Sent... alerts) {
    return send(
        member,
        (events, sender) -> {
          var firing = new ArrayList<Item>();
          var resolved = new ArrayList<Item>();
          for (Sent each : alerts) {
            (each.end().isEmpty() ? firing : resolved).add(each.item(sender));
          }
          return events.report(
              sender,
              new WebhookMessage(
                  group, firing.isEmpty(), cause, truncated, invalid, firing, resolved));
        });
  }

  /// The stored alerts of a key on a member, resolved or not.
  List<Alert> stored(String member, String key) {
    return member(member).pipeline().views().all().stream()
        .filter(alert -> alert.labels().get("instance").equals(key))
        .toList();
  }

  List<Alert> firing(String member, String key) {
    Instant now = member(member).environment().clock().instant();
    return stored(member, key).stream().filter(alert -> !alert.isResolved(now)).toList();
  }

  /// The members on which an alert of a key fires.
  List<String> firesOn(String key) {
    return cluster.live().keySet().stream().filter(name -> !firing(name, key).isEmpty()).toList();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
