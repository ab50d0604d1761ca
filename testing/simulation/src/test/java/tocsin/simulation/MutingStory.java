package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.Route;

/// Random alerts and silences for a configuration, and what mutes each alert at any time. The
/// alerts are made to match its routes and inhibition rules, and form no cycle. No two events
/// coincide with each other or with a flush, so that their order is the same on all members.
final class MutingStory {
  private static final int ALERTS = 13;
  private static final Duration OFF_THE_GRID = Duration.ofMillis(4_400);

  final PipelineConfig config;
  final Instant start;
  final List<Span> alerts = new ArrayList<>();

  /// Each has the labels of its alert.
  final List<Span> silences = new ArrayList<>();

  private final SplittableRandom random;
  private final int firstRule;

  /// The end is exclusive.
  record Span(Labels labels, Instant from, Instant to) {
    boolean contains(Instant at) {
      return !at.isBefore(from) && at.isBefore(to);
    }
  }

  /// @param start a whole minute
  MutingStory(PipelineConfig config, Instant start, SplittableRandom random) {
    this.config = config;
    this.start = start;
    this.random = random;
    this.firstRule = random.nextInt(100);
    for (int i = 0; i < ALERTS; i++) {
      add(i);
    }
  }

  private void add(int number) {
    var labels = new HashMap<>(Map.of("alertname", "Alert" + random.nextInt(3)));
    Route route = config.route();
    while (!route.children().isEmpty() && random.nextInt(6) > 0) {
      route = route.children().get(random.nextInt(route.children().size()));
      satisfy(route.matchers(), labels);
    }
    List<InhibitRule> rules = config.inhibitRules();
    boolean isSource = number % 4 == 0;
    if (!rules.isEmpty() && number % 4 < 3) {
      InhibitRule rule = rules.get((firstRule + number / 4) % rules.size());
      satisfy(isSource ? rule.source() : rule.target(), labels);
    }
    labels.put("story", "n" + number);
    labels.values().removeIf(String::isEmpty);
    Instant from = start.plus(tens(0, isSource ? 6 : 15));
    var alert =
        new Span(
            Labels.of(labels),
            from.plusMillis(300L * (number + 1)),
            from.plus(isSource ? tens(3, 20) : tens(3, 60)).plus(OFF_THE_GRID));
    if (leadsTo(alert, alert)) {
      return;
    }
    alerts.add(alert);
    if (random.nextInt(3) == 0) {
      Instant begin = from.plus(tens(0, 8)).minus(Duration.ofMinutes(4)).plus(OFF_THE_GRID);
      silences.add(new Span(alert.labels(), begin, begin.plus(tens(2, 20))));
    }
  }

  /// Whether a chain of inhibitions leads from one alert to a new one.
  private boolean leadsTo(Span from, Span added) {
    return inhibits(from, added)
        || alerts.stream().anyMatch(next -> inhibits(from, next) && leadsTo(next, added));
  }

  private void satisfy(List<Matcher> matchers, Map<String, String> labels) {
    for (Matcher matcher : matchers) {
      if (!matcher.onlyValues().isEmpty()) {
        labels.put(matcher.name(), Collections.min(matcher.onlyValues()));
      }
    }
  }

  /// A whole number of ten seconds, between two numbers of minutes.
  private Duration tens(int min, int max) {
    return Duration.ofSeconds(10L * random.nextInt(6 * min, 6 * max));
  }

  private boolean inhibits(Span source, Span target) {
    Labels from = source.labels();
    Labels to = target.labels();
    return config.inhibitRules().stream()
        .filter(rule -> rule.isSource(from) && rule.isTarget(to))
        .filter(rule -> !(rule.isTarget(from) && rule.isSource(to)))
        .anyMatch(rule -> rule.common(from).equals(rule.common(to)));
  }

  /// The times at which an alert is silenced or inhibited.
  List<Span> suppressions(Span alert) {
    var all = new ArrayList<>(silences);
    all.removeIf(silence -> !silence.labels().equals(alert.labels()));
    alerts.stream().filter(source -> inhibits(source, alert)).forEach(all::add);
    return all;
  }

  /// Whether an alert is silenced or inhibited at any time from `from` to `to`.
  boolean isSuppressed(Span alert, Instant from, Instant to) {
    return suppressions(alert).stream()
        .anyMatch(each -> !each.from().isAfter(to) && each.to().isAfter(from));
  }

  boolean isOpen(Route route, Instant at) {
    return (route.activeTimeIntervals().isEmpty() || isWithin(route.activeTimeIntervals(), at))
        && !isWithin(route.muteTimeIntervals(), at);
  }

  private boolean isWithin(List<String> names, Instant at) {
    return names.stream()
        .flatMap(name -> config.timeIntervals().get(name).stream())
        .anyMatch(interval -> interval.contains(at));
  }

  static String groupKey(Route route, Span alert) {
    return route.groupKey(route.possibleGroups(alert.labels()).getFirst());
  }

  /// The alerts of each group of a route.
  Map<String, List<Span>> groups(Route route) {
    var groups = new HashMap<String, List<Span>>();
    for (Span alert : alerts) {
      if (config.route().match(alert.labels()).contains(route)) {
        groups.computeIfAbsent(groupKey(route, alert), _ -> new ArrayList<>()).add(alert);
      }
    }
    return groups;
  }
}
