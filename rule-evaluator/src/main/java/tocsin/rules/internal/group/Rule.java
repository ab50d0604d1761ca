package tocsin.rules.internal.group;

import org.jspecify.annotations.Nullable;

import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.rules.Expression;
import tocsin.rules.ExpressionLink;
import tocsin.rules.Expressions;
import tocsin.rules.LateData;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleHealth;
import tocsin.rules.RuleSpec;
import tocsin.rules.internal.time.Slots;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A compiled rule and the outcome of its last evaluation. Confined to the rules loop, except for
/// the expression.
public final class Rule {
    private static final int MAX_ERROR_LENGTH = 300;

    /// Restoration follows this many evaluations, so that the recording rules an alert reads have
    /// run.
    private static final int EVALUATIONS_BEFORE_RESTORATION = 2;

    private final RuleSpec spec;
    private final String group;
    private final String key;
    private final String formerKey;
    private final long id;
    private final Expression expression;
    private final Optional<Scope> scope;
    private @Nullable String graphPath;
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
    private Instant unconfirmedSince = Instant.MAX;
    private boolean withheld;
    private Instant keptAlive = Instant.MIN;
    private Optional<LateData> lateData = Optional.empty();
    private Instant definedSince = Instant.MAX;
    private Instant lastRewindBegan = Instant.MIN;
    private Instant awaitsSince = Instant.MIN;

    /// `place` numbers the rules that have the same identity within a group.
    Rule(RuleSpec spec, RuleGroupSpec of, int place, Expression expression) {
        this.spec = spec;
        this.group = of.key();
        this.scope = of.scope();
        this.key = group + ";" + spec.identity() + ";" + place;
        this.formerKey = group + ";" + spec.formerIdentity() + ";" + place;
        this.id = Slots.hash(Labels.of("rule", key));
        this.expression = expression;
    }

    /// Compiles the rules of a group.
    ///
    /// @throws IllegalArgumentException if an expression is invalid
    public static List<Rule> compile(RuleGroupSpec group, Expressions expressions) {
        var places = new HashMap<String, Integer>();
        var rules = new ArrayList<Rule>();
        Expressions language = expressions.together(together(group));
        for (RuleSpec rule : group.rules()) {
            int place = places.merge(rule.identity(), 1, Integer::sum);
            rules.add(new Rule(rule, group, place, language.compile(rule.expression())));
        }
        return rules;
    }

    private static Expressions.Together together(RuleGroupSpec group) {
        var texts = new ArrayList<String>();
        var written = new HashSet<>(Set.of(SeriesName.ALERTS, SeriesName.ALERTS_FOR_STATE));
        for (RuleSpec rule : group.rules()) {
            texts.add(rule.expression());
            if (rule instanceof RuleSpec.Recording) {
                written.add(rule.name());
            }
        }
        return new Expressions.Together(texts, written);
    }

    public RuleSpec spec() {
        return spec;
    }

    /// The only series that it reads; empty for all.
    public Optional<Scope> scope() {
        return scope;
    }

    /// Whether one of two rules can read what the other writes. Those of different teams cannot.
    public boolean sharesSeriesWith(Rule other) {
        return scope.isEmpty()
                || other.scope.isEmpty()
                || !scope.get().label().equals(other.scope.get().label())
                || !Collections.disjoint(scope.get().values(), other.scope.get().values());
    }

    /// The rule's identity in the replicated state.
    public String key() {
        return key;
    }

    /// A hash of the key.
    public long id() {
        return id;
    }

    /// The key in older stored state, which depended on the order of the rule's labels.
    public String formerKey() {
        return formerKey;
    }

    /// The key that this rule would have in another group.
    public String keyIn(String otherGroup) {
        return otherGroup.equals(group) ? key : otherGroup + keySuffix();
    }

    /// The part of the key that does not depend on the group.
    public String keySuffix() {
        return key.substring(group.length());
    }

    public long idIn(String otherGroup) {
        return otherGroup.equals(group) ? id : Slots.hash(Labels.of("rule", keyIn(otherGroup)));
    }

    public boolean isAlerting() {
        return spec instanceof RuleSpec.Alerting;
    }

    /// Alerts recorded as sent from this time on may have been lost with the previous owner.
    public Instant unconfirmedSince() {
        return unconfirmedSince;
    }

    public void unconfirmedSince(Instant time) {
        unconfirmedSince = time;
    }

    /// Whether its alerts were last evaluated in shadow mode, where they only count as sent.
    public boolean wasWithheld() {
        return withheld;
    }

    public void withheld(boolean value) {
        withheld = value;
    }

    /// Returns true once in each period, when its firing alerts are to be kept from expiring.
    public boolean keepAlive(Instant at, Duration period) {
        boolean due = at.isBefore(keptAlive) || at.minus(period).isAfter(keptAlive);
        if (due) {
            keptAlive = at;
        }
        return due;
    }

    /// The overdue series that held alerts in its last evaluation.
    public Optional<LateData> lateData() {
        return lateData;
    }

    public void lateData(Optional<LateData> late) {
        lateData = late;
    }

    public boolean readsPushedSamples() {
        return expression instanceof PushedExpression;
    }

    /// The name of the series that it writes.
    public SeriesName output() {
        return SeriesName.of(spec);
    }

    /// The earliest time from which the rule is known to have applied. No rewind goes further back.
    public Instant definedSince() {
        return definedSince;
    }

    /// Records that the rule applied at this time.
    public void definedSince(Instant time) {
        if (time.isBefore(definedSince)) {
            definedSince = time;
        }
    }

    /// When its last finished rewind began. That covered the samples which had arrived by then.
    public Instant lastRewindBegan() {
        return lastRewindBegan;
    }

    public void lastRewindBegan(Instant time) {
        lastRewindBegan = time;
    }

    /// Keeps rewinds from going back before this time.
    public void neverRewindBefore(Instant time) {
        definedSince = time;
    }

    public long formerId() {
        return Slots.hash(Labels.of("rule", formerKey));
    }

    public Expression expression() {
        return expression;
    }

    public EvaluationHistory history() {
        return history;
    }

    public RuleHealth health() {
        return health;
    }

    public String lastError() {
        return lastError;
    }

    public Optional<Instant> lastEvaluation() {
        return lastEvaluation;
    }

    public Duration lastDuration() {
        return lastDuration;
    }

    /// The number of series in the last successful evaluation.
    public int lastSeries() {
        return lastSeries;
    }

    /// The series that the last successful evaluation wrote.
    public Set<Labels> written() {
        return written;
    }

    /// Whether this process has not evaluated the rule yet.
    public boolean isFresh() {
        return fresh;
    }

    public void awaitRestoration(Instant since) {
        untilRestoration = EVALUATIONS_BEFORE_RESTORATION;
        awaitsSince = since;
    }

    /// Cancels a pending restoration from samples.
    public void cancelRestoration() {
        untilRestoration = 0;
    }

    /// When the restoration was requested. Older alert state came from peers.
    public Instant awaitsSince() {
        return awaitsSince;
    }

    /// Whether a restoration is pending. Until then no samples are written, because they would hide
    /// the old ones.
    public boolean awaitsRestoration() {
        return untilRestoration > 0;
    }

    /// Counts an evaluation before the restoration.
    ///
    /// @return whether it was the last one
    public boolean isRestoredNow() {
        return untilRestoration > 0 && --untilRestoration == 0;
    }

    /// When one of its alerts was last firing, if known.
    public Optional<Instant> lastFired() {
        return lastFired;
    }

    public void fired(Instant at) {
        lastFired = lastFired.filter(at::isBefore).or(() -> Optional.of(at));
    }

    /// Updates the health of rules from a group's replicated progress.
    public static void recall(List<Rule> rules, String group, RuleGroupMark mark) {
        Map<Long, Rule> byId = new HashMap<>();
        rules.forEach(rule -> byId.put(rule.idIn(group), rule));
        for (RuleGroupMark.RuleMark each : mark.rules()) {
            Rule rule = byId.get(each.id());
            if (rule != null) {
                rule.recall(each);
            }
        }
    }

    /// Adopts the outcome of a newer evaluation on another member.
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

    public RuleGroupMark.RuleMark mark() {
        return new RuleGroupMark.RuleMark(
                id,
                health,
                lastError.substring(0, Math.min(MAX_ERROR_LENGTH, lastError.length())),
                lastEvaluation,
                lastDuration,
                lastSeries,
                !matchedNothing(),
                lastFired);
    }

    /// Whether its selectors matched nothing in the recent evaluations.
    public boolean matchedNothing() {
        return !expression.selectors().isEmpty() && history.matchedNothing();
    }

    /// Whether another member or an earlier process wrote the rule's current series.
    public boolean hasUnknownSeries() {
        return unknownSeries;
    }

    public void forgetSeries() {
        written = new HashSet<>();
        unknownSeries = true;
    }

    /// Adopts a previous owner's series, to mark them stale when they end.
    public void inherit(Collection<Labels> series) {
        written = new HashSet<>(series);
        unknownSeries = false;
    }

    public void wrote(Set<Labels> series) {
        written = series;
        unknownSeries = false;
    }

    /// Drops what only the group's owner keeps up to date.
    public void disown() {
        forgetSeries();
        if (!fresh) {
            cancelRestoration();
        }
        lateData = Optional.empty();
    }

    /// Hands this rule's series to the same rule in another group.
    public void moveTo(Rule successor) {
        successor.continueFrom(this);
        moved = true;
    }

    /// The series to mark stale after this rule was removed from its group.
    public Set<Labels> abandonedSeries() {
        return moved ? Set.of() : written;
    }

    /// Continues from the same rule before a reload.
    public void continueFrom(Rule before) {
        written = before.written;
        withheld |= before.withheld;
        lateData = before.lateData;
        lastRewindBegan = before.lastRewindBegan;
        if (spec.expression().equals(before.spec.expression())) {
            definedSince(before.definedSince);
        }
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

    public void succeeded(Instant at, Duration took, int series) {
        fresh = false;
        lastSeries = series;
        health = RuleHealth.OK;
        lastError = "";
        lastEvaluation = Optional.of(at);
        lastDuration = took;
    }

    public void failed(Instant at, Duration took, String error) {
        fresh = false;
        health = RuleHealth.ERROR;
        lastError = error;
        lastEvaluation = Optional.of(at);
        lastDuration = took;
    }

    /// The path of the rule's query page. It is cached, because every alert links to it.
    public String graphPath() {
        if (graphPath == null) {
            graphPath = ExpressionLink.path(expression.canonical(), ExpressionLink.TABLE);
        }
        return graphPath;
    }
}
