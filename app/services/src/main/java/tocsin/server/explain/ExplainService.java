package tocsin.server.explain;

import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.StoredEvent;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.pipeline.Explanation;
import tocsin.replica.Replication;
import tocsin.rules.RuleSpec;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/// Explains alerts from their rule to the provider's reply, now or at a past time.
public record ExplainService(ExplainSource source, RuleSource rules) {
    private static final int MAX_ALERTS = 20;
    private static final int MAX_RULES = 10;
    private static final int MAX_EVENTS = 1_000;

    /// An event with more alerts is reduced to the one that is explained.
    private static final int MAX_ALERTS_IN_EVENT = 20;

    /// How many recent starts and ends are searched for candidates and suggestions.
    private static final int MAX_SEARCHED = 2_000;

    /// Explains one alert.
    ///
    /// @throws IllegalArgumentException if the time is in the future
    public ExplainReport explain(Fingerprint alert, Optional<Instant> at)
            throws InterruptedException {
        List<String> warnings = synchronize(at);
        List<AlertReport> alerts = report(alert, at).stream().toList();
        List<Matcher> exact =
                alerts.stream()
                        .flatMap(found -> found.labels().toMap().entrySet().stream())
                        .map(label -> Matcher.equal(label.getKey(), label.getValue()))
                        .toList();
        List<RuleDiagnosis> selected =
                exact.isEmpty() ? List.of() : RuleDiagnosis.select(rules, exact);
        return new ExplainReport(
                at.orElseGet(source::now),
                diagnose(selected, at),
                alerts,
                false,
                warnings,
                List.of());
    }

    /// Explains the matching rules and alerts.
    ///
    /// @throws IllegalArgumentException if the time is in the future
    public ExplainReport explain(List<Matcher> matchers, Optional<Instant> at)
            throws InterruptedException {
        List<String> warnings = synchronize(at);
        List<RuleDiagnosis> selected = RuleDiagnosis.select(rules, matchers);
        List<Fingerprint> candidates = candidates(matchers, at);
        List<AlertReport> alerts =
                candidates.stream()
                        .limit(MAX_ALERTS)
                        .flatMap(id -> report(id, at).stream())
                        .toList();
        return new ExplainReport(
                at.orElseGet(source::now),
                diagnose(selected, at),
                alerts,
                candidates.size() > MAX_ALERTS || selected.size() > MAX_RULES,
                warnings,
                selected.isEmpty() && alerts.isEmpty() ? suggestions(matchers) : List.of());
    }

    private List<String> synchronize(Optional<Instant> at) throws InterruptedException {
        if (at.filter(
                        time ->
                                time.isAfter(source.now().plus(Replication.CLOCKS_APART))
                                        || time.isBefore(Instant.EPOCH))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "at: expected a time between 1970 and now, got " + at.get());
        }
        var warnings = new ArrayList<>(source.synchronize());
        warnings.addAll(source.history().gaps(at.orElseGet(source::now).minus(Duration.ofDays(1))));
        at.flatMap(time -> HistorySearch.startsAfter(source.history(), time))
                .ifPresent(warnings::add);
        return warnings;
    }

    private List<RuleReport> diagnose(List<RuleDiagnosis> selected, Optional<Instant> at) {
        return selected.stream()
                .limit(MAX_RULES)
                .map(rule ->
                        rule.report(
                                at.orElseGet(source::now), at.isPresent(), source.history()::host))
                .toList();
    }

    /// The alerts that were firing at the time, and then the others, each newest first.
    private List<Fingerprint> candidates(List<Matcher> matchers, Optional<Instant> at) {
        Instant time = at.orElseGet(source::now);
        Map<Fingerprint, Boolean> ended = new LinkedHashMap<>();
        source.alerts().stream()
                .filter(alert ->
                        Matcher.all(matchers, alert.labels())
                                && (at.isEmpty() || !alert.startsAt().isAfter(time)))
                .sorted(
                        Comparator.comparing(Alert::startsAt)
                                .reversed()
                                .thenComparing(Alert::fingerprint))
                .forEach(alert -> ended.put(alert.fingerprint(), alert.isResolved(time)));
        if (at.isPresent() || ended.size() <= MAX_ALERTS) {
            source.history()
                    .newest(upTo(at).labels(matchers))
                    .limit(MAX_SEARCHED)
                    .map(StoredEvent::event)
                    .forEach(event ->
                            ended.putIfAbsent(
                                    event.labels().fingerprint(),
                                    at.isEmpty() || event.kind() != Event.Kind.RECEIVED));
        }
        return ended.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static EventQuery upTo(Optional<Instant> at) {
        return at.map(time -> EventQuery.ALL.before(time.plusNanos(1))).orElse(EventQuery.ALL);
    }

    /// Annotations can change at every evaluation, so only the latest update is kept.
    private List<StoredEvent> events(Fingerprint id, Optional<Instant> at) {
        var hasUpdate = new AtomicBoolean();
        return source.history()
                .newest(upTo(at).alerts(Set.of(id)))
                .filter(each ->
                        each.event().kind() != Event.Kind.UPDATED || !hasUpdate.getAndSet(true))
                .limit(MAX_EVENTS)
                .map(each ->
                        each.event().alerts().size() > MAX_ALERTS_IN_EVENT
                                ? new StoredEvent(
                                        each.event().only(id), each.member(), each.position())
                                : each)
                .toList()
                .reversed();
    }

    private Optional<AlertReport> report(Fingerprint id, Optional<Instant> at) {
        List<StoredEvent> stored = events(id, at);
        List<Event> events = stored.stream().map(StoredEvent::event).toList();
        Optional<Explanation> current =
                at.isPresent() ? Optional.empty() : source.explain(id, events);
        if (current.isEmpty() && events.isEmpty()) {
            return Optional.empty();
        }
        var names = new EventNames(source, events, _ -> Optional.of(id));
        var past = new PastState(id, events, names, source::discards);
        // For a resolved alert, the question is whether it paged while it fired.
        String verdict =
                current.filter(found ->
                                found.state().equals("firing") || past.state().equals("firing"))
                        .map(Explanation::verdict)
                        .orElseGet(past::verdict);
        return Optional.of(
                new AlertReport(
                        id,
                        current.map(found -> found.alert().alert().labels())
                                .orElseGet(() -> names.labels(id)),
                        current.map(Explanation::state)
                                .orElse(at.isPresent() ? past.state() : "forgotten"),
                        verdict,
                        current,
                        stored.stream().map(each -> names.line(each, Optional.of(id))).toList(),
                        stored.size() == MAX_EVENTS));
    }

    private List<String> suggestions(List<Matcher> matchers) throws InterruptedException {
        Set<String> known = new HashSet<>();
        rules.groups().stream()
                .flatMap(group -> group.spec().rules().stream())
                .filter(RuleSpec.Alerting.class::isInstance)
                .forEach(rule -> known.add(rule.name()));
        source.alerts().forEach(alert -> known.add(alert.name()));
        source.history()
                .newest(EventQuery.ALL.labels(List.of()))
                .limit(MAX_SEARCHED)
                .forEach(each -> known.add(each.event().labels().get(Labels.ALERT_NAME)));
        return matchers.stream()
                .filter(matcher ->
                        matcher.name().equals(Labels.ALERT_NAME)
                                && matcher.type() == MatchType.EQUAL)
                .findFirst()
                .map(matcher -> SimilarNames.find(matcher.value(), known))
                .orElse(List.of());
    }
}
