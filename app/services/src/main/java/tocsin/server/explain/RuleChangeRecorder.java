package tocsin.server.explain;

import tocsin.history.Event;
import tocsin.history.internal.Rejection;
import tocsin.history.internal.RejectionRecorder;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;

import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Records in the history the rules that a change removed, and those of refused uploads. The events
/// have the label of the rule's team, so that team sees them and no other.
public final class RuleChangeRecorder {
    /// Lets the index find these events among other rejections.
    static final Labels MARK = Labels.of("source", "rules");

    static final String FILE = "file";

    private static final int MAX_REMOVED = 1_000;
    private static final int MAX_REFUSED = 100;

    private final Consumer<Event> history;
    private final InstantSource clock;
    private final RejectionRecorder refusals;
    private Map<Key, RuleGroupSpec> loaded = Map.of();

    /// A rule that moves to another file or group is not removed.
    private record Key(RuleName rule, Optional<Scope> scope) {}

    public RuleChangeRecorder(Consumer<Event> history, InstantSource clock) {
        this.history = history;
        this.clock = clock;
        this.refusals = new RejectionRecorder(history, clock::instant, Labels.ALERT_NAME);
    }

    /// Notes the groups in force, and records the rules that they no longer have. Calls must not
    /// overlap.
    ///
    /// @param change names the change to a group, as in "a reload of rules.yml"
    public void loaded(List<RuleGroupSpec> groups, Function<RuleGroupSpec, String> change) {
        var current = new LinkedHashMap<Key, RuleGroupSpec>();
        for (RuleGroupSpec group : groups) {
            group.rules()
                    .forEach(rule -> current.put(new Key(RuleName.of(rule), group.scope()), group));
        }
        Set<String> paused =
                groups.stream()
                        .filter(group -> group.extensions().paused())
                        .map(RuleGroupSpec::key)
                        .collect(Collectors.toSet());
        Instant now = clock.instant();
        loaded.entrySet().stream()
                .filter(each -> !current.containsKey(each.getKey()))
                .limit(MAX_REMOVED)
                .map(each ->
                        new Rejection(
                                now,
                                Reason.RULE_REMOVED,
                                labels(
                                        each.getKey().rule(),
                                        each.getKey().scope(),
                                        each.getValue().file()),
                                true,
                                "the rule %s was %s by %s"
                                        .formatted(
                                                each.getKey().rule().name(),
                                                paused.contains(each.getValue().key())
                                                        ? "paused"
                                                        : "removed",
                                                change.apply(each.getValue()))))
                .forEach(each -> history.accept(each.event()));
        loaded = current;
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
                                        .formatted(
                                                rule.name(),
                                                reason.lines().findFirst().orElse(""))));
    }

    static Labels labels(RuleName rule, Optional<Scope> scope, String file) {
        Labels labels = MARK.with(FILE, file).with(rule.label(), rule.name());
        return scope.map(team -> labels.with(team.label(), team.values().getFirst()))
                .orElse(labels);
    }
}
