package tocsin.server.wiring;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// A random rule with the routing and muting that its author wants, in which one thing can be
/// broken. Instances with different IDs can share a server.
final class SeededAlerting {
  /// What the author wants, and the code that explain gives if it happens.
  enum Goal {
    PAGE("sent"),
    SILENCE("silenced"),
    INHIBIT("inhibited"),
    MUTE("time-muted");

    final String code;

    Goal(String code) {
      this.code = code;
    }
  }

  private final Random random;
  private final int id;
  final Goal goal;
  final String name;
  final String receiver;
  private final Map<String, String> labels = new TreeMap<>();
  private final Map<String, String> sourceLabels;
  private final Map<String, Object> rule = new HashMap<>();
  private final Map<String, Object> group = new HashMap<>();
  private final Map<String, Object> parent = new HashMap<>();
  private final Map<String, Object> leaf = new HashMap<>();
  private final Map<String, Object> earlier = new HashMap<>();
  private final Map<String, Object> interval = new HashMap<>();
  private final List<String> parentMatchers;
  private final List<String> leafMatchers;
  private final List<String> targetMatchers;
  private final List<String> sourceMatchers;
  private final String equal;
  private Duration silenceDelay = Duration.ZERO;
  boolean expiresSilence;
  boolean isReloaded = true;
  String file;

  SeededAlerting(long seed, int id) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.id = id;
    goal = pick(List.of(Goal.PAGE, Goal.PAGE, Goal.SILENCE, Goal.INHIBIT, Goal.MUTE));
    name = pick(List.of("DiskFull", "ApiSlow", "QueueLong")) + id;
    receiver = "pager" + id;
    file = "rules" + id + ".yml";
    labels.put("service", pick(List.of("shop", "billing", "search")) + id + "-backend");
    labels.put("severity", pick(List.of("critical", "warning")));
    labels.put("instance", pick(List.of("node", "host")) + id + ":9100");
    labels.put("environment", pick(List.of("production", "staging")));
    sourceLabels = new TreeMap<>(labels);
    sourceLabels.put("alertname", "NodeDown" + id);
    List<String> names = new ArrayList<>(List.of("severity", "instance", "environment"));
    Collections.shuffle(names, random);
    equal = names.getFirst();
    parentMatchers = matchers("service");
    leafMatchers = matchers(names.get(0), names.get(1));
    targetMatchers = matchers("service", names.get(2));
    targetMatchers.add(Matcher.equal("alertname", name).toString());
    sourceMatchers = matchers("service");
    sourceMatchers.add(Matcher.equal("alertname", "NodeDown" + id).toString());
    rule.putAll(Map.of("alert", name, "expr", "vector(95) > 90", "labels", labels));
    group.putAll(Map.of("name", "g" + id, "interval", "2s", "rules", List.of(rule)));
    earlier.putAll(
        Map.of("receiver", "chat", "matchers", matchers(names.get(2)), "continue", true));
    leaf.putAll(Map.of("receiver", receiver, "matchers", leafMatchers));
    parent.putAll(
        Map.of(
            "matchers",
            parentMatchers,
            "routes",
            goal == Goal.PAGE ? List.of(earlier, leaf) : List.of(leaf)));
    if (goal == Goal.MUTE) {
      leaf.put("mute_time_intervals", List.of("quiet" + id));
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private List<String> matchers(String... names) {
    return Stream.of(names)
        .map(each -> Matcher.equal(each, labels.get(each)).toString())
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /// Breaks one thing, and returns the words that name it.
  String breakOneThing() {
    List<Supplier<String>> faults =
        switch (goal) {
          case PAGE ->
              List.of(
                  () -> corrupt(parentMatchers),
                  () -> corrupt(leafMatchers),
                  () ->
                      after(
                          () -> earlier.remove("continue"), "to chat matches and has no continue"),
                  () ->
                      after(
                          () -> leaf.put("routes", List.of(Map.of("receiver", "chat"))),
                          "so its parent does not notify " + receiver),
                  () ->
                      after(
                          () -> rule.put("annotations", Map.of(equal, labels.remove(equal))),
                          "no label " + equal + " (only an annotation"),
                  () -> after(() -> rule.put("expr", "vector(95) > 900"), "the threshold is > 900"),
                  () -> after(() -> rule.put("for", "5h"), "for: 5h"),
                  () ->
                      after(() -> group.put("paused", true), "g" + id + ", which has paused: true"),
                  () ->
                      after(
                          () -> file = "rules" + id + ".yaml",
                          "rules" + id + ".yaml, which no rule file pattern" + " matches"),
                  () ->
                      after(() -> isReloaded = false, file + " is new and has not been reloaded"));
          case SILENCE ->
              List.of(
                  () -> corrupt(targetMatchers),
                  () -> corrupt(targetMatchers),
                  () ->
                      after(
                          () -> silenceDelay = Duration.ofHours(2),
                          "by user" + id + " did not apply, because its start"),
                  () ->
                      after(
                          () -> expiresSilence = true,
                          "by user" + id + " did not apply, because it was" + " expired"));
          case INHIBIT ->
              List.of(
                  () -> corrupt(targetMatchers),
                  () -> corrupt(sourceMatchers),
                  () -> after(() -> sourceLabels.put(equal, "other"), equal + " must be equal"),
                  () -> after(() -> sourceLabels.remove(equal), "has no label " + equal));
          case MUTE ->
              List.of(
                  () -> corrupt(leafMatchers),
                  () ->
                      after(
                          () ->
                              parent.put("mute_time_intervals", leaf.remove("mute_time_intervals")),
                          "quiet" + id + " did not apply, because it is set on" + " the parent"),
                  () ->
                      after(() -> interval.put("years", List.of("2001")), "is outside its years"));
        };
    return pick(faults).get();
  }

  private static String after(Runnable change, String words) {
    change.run();
    return words;
  }

  private static Matcher parse(String matcher) {
    String[] parts = matcher.split("(?=[=!])|\"", 2);
    int quote = parts[1].indexOf('"');
    MatchType type =
        Stream.of(MatchType.values())
            .filter(each -> each.operator().equals(parts[1].substring(0, quote)))
            .findFirst()
            .orElseThrow();
    return Matcher.of(type, parts[0], parts[1].substring(quote + 1, parts[1].length() - 1));
  }

  private String corrupt(List<String> matchers) {
    int index = random.nextInt(matchers.size());
    Matcher right = parse(matchers.get(index));
    String label = right.name();
    String value = right.value();
    String start = value.substring(0, value.length() - 1);
    Matcher wrong =
        pick(
            List.of(
                Matcher.equal(label, value.toUpperCase(Locale.ROOT)),
                Matcher.equal(label, value + " "),
                Matcher.equal(label, value.substring(1)),
                Matcher.equal(label, start + ".*"),
                Matcher.equal(label + "s", value),
                Matcher.of(MatchType.MATCHES, label, start),
                Matcher.equal(label, value + ",other")));
    matchers.set(index, wrong.toString());
    return "it needs " + wrong;
  }

  Object ruleFile() {
    return Map.of("groups", List.of(group));
  }

  Object route() {
    return parent;
  }

  Object timeInterval() {
    return Map.of("name", "quiet" + id, "time_intervals", List.of(interval));
  }

  Object inhibition() {
    return Map.of(
        "source_matchers",
        sourceMatchers,
        "target_matchers",
        targetMatchers,
        "equal",
        List.of(equal));
  }

  Object source(Instant now) {
    return Map.of("labels", sourceLabels, "endsAt", now.plusSeconds(3_600).toString());
  }

  Object silence(Instant now) {
    return Map.of(
        "matchers",
        targetMatchers.stream()
            .map(SeededAlerting::parse)
            .map(each ->
                Map.of(
                    "name",
                    each.name(),
                    "value",
                    each.value(),
                    "isRegex",
                    each.type() == MatchType.MATCHES))
            .toList(),
        "startsAt",
        now.plus(silenceDelay).toString(),
        "endsAt",
        now.plus(Duration.ofHours(4)).toString(),
        "createdBy",
        "user" + id,
        "comment",
        "maintenance");
  }
}
