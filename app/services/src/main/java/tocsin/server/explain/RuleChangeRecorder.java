package tocsin.server.explain;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.Rejection;
import tocsin.history.RejectionRecorder;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.rulenames.RuleName;

/// Records in the history the rules that a change added, edited, paused or removed, and those of
/// refused uploads. The events have the label of the rule's team, so that team sees them and no
/// other.
public final class RuleChangeRecorder {
  /// Lets the index find these events among other rejections.
  static final Labels MARK = Labels.of("source", "rules");

  static final String FILE = "file";

  private static final int MAX_CHANGED = 1_000;
  private static final int MAX_REFUSED = 100;

  private final Consumer<Event> history;
  private final InstantSource clock;
  private final RejectionRecorder refusals;
  private Map<Key, Loaded> loaded = Map.of();

  /// The rules of one name, and the first group that has one.
  private record Loaded(RuleGroupSpec group, List<RuleSpec> rules) {}

  /// A rule that moves to another file or group is not removed.
  private record Key(RuleName rule, Optional<Scope> scope) {}

  public RuleChangeRecorder(Consumer<Event> history, InstantSource clock) {
    this.history = history;
    this.clock = clock;
    this.refusals = new RejectionRecorder(history, clock::instant, Labels.ALERT_NAME);
  }

  /// Notes the groups in force, and records the rules that they no longer have as before. Calls
  /// must not overlap.
  ///
  /// @param change names the change to a group, as in "a reload of rules.yml"
  public void loaded(List<RuleGroupSpec> groups, Function<RuleGroupSpec, String> change) {
    var current = new LinkedHashMap<Key, Loaded>();
    for (RuleGroupSpec group : groups) {
      group
          .rules()
          .forEach(rule ->
              current
                  .computeIfAbsent(
                      new Key(RuleName.of(rule), group.scope()),
                      _ -> new Loaded(group, new ArrayList<>()))
                  .rules()
                  .add(rule));
    }
    Set<String> paused =
        groups.stream()
            .filter(group -> group.extensions().paused())
            .map(RuleGroupSpec::key)
            .collect(Collectors.toSet());
    Instant now = clock.instant();
    loaded.entrySet().stream()
        .flatMap(each -> {
          Key key = each.getKey();
          RuleGroupSpec group = each.getValue().group();
          return outcome(
              each.getValue(),
              Optional.ofNullable(current.get(key)),
              paused.contains(group.key()),
              change)
              .map(cause ->
                  new Rejection(
                      now,
                      cause.reason(),
                      labels(key.rule(), key.scope(), group.file()),
                      true,
                      "the rule " + key.rule().name() + " was " + cause.text()))
              .stream();
        })
        .sorted(Comparator.comparing(each -> each.reason() == Reason.CONFIG_CHANGED))
        .limit(MAX_CHANGED)
        .forEach(each -> history.accept(each.event()));
    additions(current, change, now)
        .limit(MAX_CHANGED)
        .forEach(each -> history.accept(each.event()));
    loaded = current;
  }

  /// An owner's first rules may be new only to this member, and do not count.
  private Stream<Rejection> additions(
      Map<Key, Loaded> current, Function<RuleGroupSpec, String> change, Instant now) {
    var removed = new HashMap<Optional<Scope>, Map<String, String>>();
    loaded.forEach((key, old) -> {
      Map<String, String> byExpression = removed.computeIfAbsent(key.scope(), _ -> new HashMap<>());
      if (!current.containsKey(key)) {
        byExpression.put(old.rules().getFirst().expression(), key.rule().name());
      }
    });
    return current.entrySet().stream()
        .filter(each ->
            !loaded.containsKey(each.getKey()) && removed.containsKey(each.getKey().scope()))
        .map(each -> {
          Key key = each.getKey();
          RuleGroupSpec group = each.getValue().group();
          String former =
              removed
                  .getOrDefault(key.scope(), Map.of())
                  .get(each.getValue().rules().getFirst().expression());
          return new Rejection(
              now,
              Reason.CONFIG_CHANGED,
              labels(key.rule(), key.scope(), group.file()),
              true,
              "the rule %s was added by %s%s"
                  .formatted(
                      key.rule().name(),
                      change.apply(group),
                      former == null
                          ? ""
                          : ", in place of "
                              + former
                              + "; under another name, its results"
                              + " are new"));
        });
  }

  private static Optional<Cause> outcome(
      Loaded before,
      Optional<Loaded> after,
      boolean isPaused,
      Function<RuleGroupSpec, String> change) {
    if (after.isEmpty()) {
      Reason reason = isPaused ? Reason.RULE_PAUSED : Reason.RULE_REMOVED;
      return Optional.of(
          new Cause(reason, reason.summary() + " by " + change.apply(before.group())));
    }
    return after
        .filter(next -> !next.rules().equals(before.rules()))
        .flatMap(next ->
            RuleVersions.difference(before.rules(), next.rules())
                .map(text ->
                    new Cause(
                        Reason.CONFIG_CHANGED,
                        "edited by " + change.apply(next.group()) + ": " + text)));
  }

  /// Records the rules in an upload that was refused. Thread-safe.
  public void refused(String file, Optional<Scope> scope, String text, String reason) {
    RuleName.in(text)
        .limit(MAX_REFUSED)
        .forEach(rule ->
            refusals.add(
                Reason.UPLOAD_REJECTED,
                labels(rule, scope, file),
                "an upload of the rule %s was rejected: %s"
                    .formatted(rule.name(), reason.lines().findFirst().orElse(""))));
  }

  static Labels labels(RuleName rule, Optional<Scope> scope, String file) {
    Labels labels = MARK.with(FILE, file).with(rule.label(), rule.name());
    return scope.map(team -> labels.with(team.label(), team.values().getFirst())).orElse(labels);
  }
}
