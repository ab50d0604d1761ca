package tocsin.rules;

import tocsin.labels.Labels;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A rule that runs: its compiled expression, and what its last evaluation left. Confined to the
/// rules loop; only the compiled expression is used elsewhere.
final class Rule {
    private static final int MOST_ERROR = 300;

    private final RuleSpec spec;
    private final String group;
    private final String key;
    private final String formerKey;
    private final long id;
    private final Expression expression;
    private final EvaluationHistory history = new EvaluationHistory();
    private Set<Labels> written = new HashSet<>();
    private RuleHealth health = RuleHealth.UNKNOWN;
    private String lastError = "";
    private Optional<Instant> lastEvaluation = Optional.empty();
    private Duration lastDuration = Duration.ZERO;
    private int lastSeries;
    private Optional<Instant> lastFired = Optional.empty();
    private boolean fresh = true;
    private boolean unknownSeries = true;
    private int untilRestoration;
    private boolean moved;
    private boolean resuming;
    private Watermarks watermarks = Watermarks.NONE;
    private Instant awaitsSince = Instant.MIN;

    /// A rule of a group; `place` tells apart rules of one identity in one group.
    Rule(RuleSpec spec, String group, int place, Expression expression) {
        this.spec = spec;
        this.group = group;
        this.key = group + ";" + spec.identity() + ";" + place;
        this.formerKey = group + ";" + spec.formerIdentity() + ";" + place;
        this.id = Slots.hash(Labels.of("rule", key));
        this.expression = expression;
    }

    /// The rules of a group, each compiled.
    ///
    /// @throws IllegalArgumentException when an expression is not well formed
    static List<Rule> compile(RuleGroupSpec group, Expressions expressions) {
        var places = new HashMap<String, Integer>();
        var rules = new ArrayList<Rule>();
        Expressions language = expressions.together(together(group));
        for (RuleSpec rule : group.rules()) {
            int place = places.merge(rule.identity(), 1, Integer::sum);
            rules.add(new Rule(rule, group.key(), place, language.compile(rule.expression())));
        }
        return rules;
    }

    private static Expressions.Together together(RuleGroupSpec group) {
        var texts = new ArrayList<String>();
        var written = new HashSet<>(Set.of("ALERTS", "ALERTS_FOR_STATE"));
        for (RuleSpec rule : group.rules()) {
            texts.add(rule.expression());
            if (rule instanceof RuleSpec.Recording) {
                written.add(rule.name());
            }
        }
        return new Expressions.Together(texts, written);
    }

    RuleSpec spec() {
        return spec;
    }

    /// The rule's identity in the replicated state.
    String key() {
        return key;
    }

    /// The same as a number.
    long id() {
        return id;
    }

    /// The key that it had while the order of its labels mattered: what stands under it in the
    /// state of an older version goes on.
    String formerKey() {
        return formerKey;
    }

    /// The key that this rule would have in another group.
    String keyIn(String otherGroup) {
        return otherGroup.equals(group) ? key : otherGroup + keySuffix();
    }

    /// The part of the key that does not depend on the group.
    String keySuffix() {
        return key.substring(group.length());
    }

    long idIn(String otherGroup) {
        return otherGroup.equals(group) ? id : Slots.hash(Labels.of("rule", keyIn(otherGroup)));
    }

    boolean isAlerting() {
        return spec instanceof RuleSpec.Alerting;
    }

    Optional<LateData> lateData() {
        return watermarks.inputs().summary();
    }

    /// Whether the next evaluation continues from one, on any member, that had streaming input.
    boolean isResuming() {
        return resuming;
    }

    void resumeStreaming() {
        resuming = true;
    }

    Watermarks watermarks() {
        return watermarks;
    }

    void watermarks(Watermarks next) {
        watermarks = next;
        resuming = false;
    }

    long formerId() {
        return Slots.hash(Labels.of("rule", formerKey));
    }

    Expression expression() {
        return expression;
    }

    EvaluationHistory history() {
        return history;
    }

    RuleHealth health() {
        return health;
    }

    String lastError() {
        return lastError;
    }

    Optional<Instant> lastEvaluation() {
        return lastEvaluation;
    }

    Duration lastDuration() {
        return lastDuration;
    }

    /// How many series the last successful evaluation gave.
    int lastSeries() {
        return lastSeries;
    }

    /// The series that the last successful evaluation wrote.
    Set<Labels> written() {
        return written;
    }

    /// Whether this member has not evaluated it since it started.
    boolean isFresh() {
        return fresh;
    }

    void awaitRestoration(Instant since) {
        untilRestoration = Restoration.EVALUATIONS;
        awaitsSince = since;
    }

    /// Takes note that another member has evaluated it by now: nothing is restored.
    void forgoRestoration() {
        untilRestoration = 0;
    }

    /// When it began to wait: what is known from before then comes from other members.
    Instant awaitsSince() {
        return awaitsSince;
    }

    /// Whether what it was before is still to be looked for: until then nothing is written that
    /// would cover it.
    boolean awaitsRestoration() {
        return untilRestoration > 0;
    }

    /// Counts an evaluation before the restoration.
    ///
    /// @return whether it was the last one
    boolean isRestoredNow() {
        return untilRestoration > 0 && --untilRestoration == 0;
    }

    /// When an alert of it last fired, as far as this member knows.
    Optional<Instant> lastFired() {
        return lastFired;
    }

    void fired(Instant at) {
        lastFired = Optional.of(at);
    }

    /// Takes over what the mark of their group says.
    static void recall(List<Rule> rules, String group, RuleGroupMark mark) {
        Map<Long, Rule> byId = new HashMap<>();
        rules.forEach(rule -> byId.put(rule.idIn(group), rule));
        for (RuleGroupMark.RuleMark each : mark.rules()) {
            Rule rule = byId.get(each.id());
            if (rule != null) {
                rule.recall(each);
            }
        }
    }

    /// Takes over what is said of a later evaluation that this member did not make.
    private void recall(RuleGroupMark.RuleMark mark) {
        Instant known = lastEvaluation.orElse(Instant.MIN);
        if (mark.evaluated().filter(at -> at.isAfter(known)).isEmpty()) {
            return;
        }
        health = mark.health();
        lastError = mark.error();
        lastEvaluation = mark.evaluated();
        lastDuration = mark.took();
        lastSeries = mark.series();
        lastFired = mark.lastFired().or(() -> lastFired);
    }

    RuleGroupMark.RuleMark mark() {
        return new RuleGroupMark.RuleMark(
                id,
                health,
                lastError.substring(0, Math.min(MOST_ERROR, lastError.length())),
                lastEvaluation,
                lastDuration,
                lastSeries,
                !matchedNothing(),
                lastFired);
    }

    /// Whether its selectors found nothing as long as is remembered.
    boolean matchedNothing() {
        return !expression.selectors().isEmpty() && history.matchedNothing();
    }

    /// Whether another member, or this one in an earlier life, has written its series since.
    boolean hasUnknownSeries() {
        return unknownSeries;
    }

    /// Another member writes its series from now on.
    void forgetSeries() {
        written = new HashSet<>();
        unknownSeries = true;
    }

    /// Series that others wrote, which have to be marked stale when they are gone.
    void inherit(Collection<Labels> series) {
        written = new HashSet<>(series);
        unknownSeries = false;
    }

    void wrote(Set<Labels> series) {
        written = series;
        unknownSeries = false;
    }

    /// Drops what only the group's owner keeps up to date.
    void disown() {
        forgetSeries();
        if (!fresh) {
            forgoRestoration();
        }
        watermarks = Watermarks.NONE;
    }

    /// Hands this rule's series to the same rule in another group.
    void moveTo(Rule successor) {
        successor.continueFrom(this);
        moved = true;
    }

    /// The series to mark stale after this rule was removed from its group.
    Set<Labels> abandonedSeries() {
        return moved ? Set.of() : written;
    }

    /// Takes over what a rule of the same identity left before a reload.
    void continueFrom(Rule before) {
        written = before.written;

        watermarks = before.watermarks;
        health = before.health;
        lastError = before.lastError;
        lastEvaluation = before.lastEvaluation;
        lastDuration = before.lastDuration;
        lastSeries = before.lastSeries;
        lastFired = before.lastFired;
        fresh = before.fresh;
        unknownSeries = before.unknownSeries;
        untilRestoration = before.untilRestoration;
        awaitsSince = before.awaitsSince;
        history.continueFrom(before.history);
    }

    void succeeded(Instant at, Duration took, int series) {
        fresh = false;
        lastSeries = series;
        health = RuleHealth.OK;
        lastError = "";
        lastEvaluation = Optional.of(at);
        lastDuration = took;
    }

    void failed(Instant at, Duration took, String error) {
        fresh = false;
        health = RuleHealth.ERROR;
        lastError = error;
        lastEvaluation = Optional.of(at);
        lastDuration = took;
    }
}
