package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Random routes and silences, and the alerts of an HA pair of Prometheus servers. The replicas
/// differ in phase, start, end, annotations and generator URL, and may forget an alert.
///
/// No input ties with a flush. Waits and intervals are multiples of [#STEP], so a group flushes at
/// the phase of the input that started it, and every input has a phase of its own.
final class ReplicaPairWorkload {
  private static final Duration STEP = Duration.ofSeconds(30);
  private static final int STEPS = 45;
  private static final int PHASES = 100;
  private static final Duration PHASE = STEP.dividedBy(PHASES);

  /// Long enough for the last alert to expire and be resolved.
  static final Duration LENGTH = STEP.multipliedBy(STEPS + 20);

  final String routes;
  final List<Post> posts = new ArrayList<>();
  final List<Mute> silences = new ArrayList<>();

  private final SplittableRandom random;
  private final Instant origin;
  private final Deque<Integer> phases;

  record Post(Instant at, int replica, List<Alert> alerts) {}

  record Mute(Instant at, Matcher matcher, Duration length) {}

  ReplicaPairWorkload(long seed, Instant origin) {
    this.random = new SplittableRandom(seed);
    this.origin = origin;
    var shuffled = new ArrayList<>(IntStream.range(0, PHASES).boxed().toList());
    Collections.shuffle(shuffled, random);
    phases = new ArrayDeque<>(shuffled);
    routes = randomRoutes();
    for (int step = 0; step < STEPS; step++) {
      posts.add(new Post(timeIn(step), 0, new ArrayList<>()));
      posts.add(new Post(timeIn(step), 1, new ArrayList<>()));
    }
    for (String name : List.of("Down", "Slow", "Full")) {
      for (int host = random.nextInt(3); host >= 0; host--) {
        Labels labels = Labels.of("alertname", name, "instance", "h" + host);
        List<Instant> changes = randomChanges();
        evaluate(labels, changes, 0);
        evaluate(labels, changes, 1);
      }
    }
    for (int left = random.nextInt(4); left > 0; left--) {
      silences.add(
          new Mute(
              timeIn(random.nextInt(STEPS)),
              pick(List.of(Matcher.equal("alertname", "Slow"), Matcher.equal("instance", "h0"))),
              betweenPhases(random.nextInt(1, 12))));
    }
  }

  private String randomRoutes() {
    return """
    route:
      {receiver: pager, %s, routes: [
        {matchers: [alertname=Slow], receiver: chat, continue: %s, %s},
        {matchers: [instance=h0], receiver: %s, %s}]}
    inhibit_rules:
      - {source_matchers: [alertname=Down], target_matchers: [alertname=%s], equal: [instance]}
    receivers:
      - {name: pager, webhook_configs: [{url: 'http://pager'}]}
      - {name: chat, webhook_configs: [{url: 'http://chat', send_resolved: false}]}
      - {name: incidents, pagerduty_configs: [{routing_key: key}]}
    """
        .formatted(
            randomGrouping(),
            random.nextBoolean(),
            randomGrouping(),
            pick(List.of("pager", "chat", "incidents")),
            randomGrouping(),
            pick(List.of("Slow", "Full", "Other")));
  }

  private String randomGrouping() {
    return "group_by: [%s], group_wait: %s, group_interval: %s, repeat_interval: %s"
        .formatted(
            pick(List.of("alertname", "instance", "'...'", "site")),
            pick(List.of("0s", "30s", "30s", "1m")),
            pick(List.of("30s", "1m", "2m", "5m")),
            pick(List.of("315s", "4h")));
  }

  /// The times at which a condition becomes true, then false, and so on.
  private List<Instant> randomChanges() {
    var changes = new ArrayList<Instant>();
    for (Instant at = origin; at.isBefore(origin.plus(LENGTH)); changes.add(at)) {
      at = at.plusSeconds(random.nextLong(10, pick(List.of(60, 400))));
    }
    return changes;
  }

  /// Adds what one replica sends. It repeats an alert at every second evaluation, also after the
  /// resolution.
  private void evaluate(Labels labels, List<Instant> changes, int replica) {
    Alert sent = null;
    int repeats = 0;
    for (Post post : posts.stream().filter(each -> each.replica() == replica).toList()) {
      Instant now = post.at();
      if (random.nextInt(60) == 0) {
        sent = null;
      }
      boolean fired = sent != null && !sent.isResolved(now);
      boolean fires = changes.stream().filter(now::isAfter).count() % 2 == 1;
      repeats = fires == fired ? repeats + 1 : 0;
      if (fires) {
        sent =
            new Alert(
                labels,
                Labels.of("value", replica + "." + random.nextInt(2)),
                fired ? sent.startsAt() : now,
                now.plus(betweenPhases(8)),
                now,
                "http://replica-" + replica,
                false);
      } else if (fired) {
        sent = sent.endingAt(now);
      }
      if (sent != null && repeats % 2 == 0) {
        post.alerts().add(sent);
      }
    }
  }

  private Instant timeIn(int step) {
    return origin.plus(STEP.multipliedBy(step)).plus(PHASE.multipliedBy(phases.remove()));
  }

  private static Duration betweenPhases(int steps) {
    return STEP.multipliedBy(steps).minus(PHASE.dividedBy(3));
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
