package tocsin.server.explain;

import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventStore;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryPool;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.Explanation;
import tocsin.routing.Route;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The alerts and history of one scope, for one request or replay. Not thread-safe.
public final class ScopedExplainSource implements ExplainSource {
    /// How the status of a failing integration starts.
    private static final String FAILED = "Delivery to ";

    private final ExplainSource all;
    private final Scope scope;
    private final EventStore history;

    private ScopedExplainSource(ExplainSource all, Scope scope, boolean allWiderSilences) {
        this.all = all;
        this.scope = scope;
        this.history = new ScopedHistory(all, scope, allWiderSilences).store();
    }

    /// What someone with this scope may see.
    public static ExplainSource of(ExplainSource all, Optional<Scope> scope) {
        return scope.isPresent() ? new ScopedExplainSource(all, scope.get(), false) : all;
    }

    /// Also has the wider silences that have muted nothing of the scope's. A replay applies them,
    /// and does not show them.
    public static ExplainSource forReplay(ExplainSource all, Optional<Scope> scope) {
        return scope.isPresent() ? new ScopedExplainSource(all, scope.get(), true) : all;
    }

    @Override
    public Instant now() {
        return all.now();
    }

    @Override
    public EventStore history() {
        return history;
    }

    @Override
    public List<String> synchronize() throws InterruptedException {
        return all.synchronize();
    }

    @Override
    public Optional<Explanation> explain(Fingerprint alert, List<Event> events) {
        return all.explain(alert, events)
                .filter(found -> scope.contains(found.alert().alert().labels()))
                .map(this::withoutForeignInhibitors)
                .map(found -> withoutSharedReplies(found, events));
    }

    private Explanation withoutForeignInhibitors(Explanation found) {
        AlertView view = found.alert();
        AlertStatus status = view.status();
        if (status.inhibitedBy().isEmpty()) {
            return found;
        }
        List<Fingerprint> visible =
                labels(Set.copyOf(status.inhibitedBy())).stream().map(Labels::fingerprint).toList();
        if (visible.containsAll(status.inhibitedBy())) {
            return found;
        }
        List<Explanation.Way> routes =
                found.ways().stream()
                        .map(route -> withTexts(route, each -> anonymous(each.why())))
                        .toList();
        return new Explanation(
                new AlertView(
                        view.alert(),
                        new AlertStatus(
                                status.state(), status.silencedBy(), visible, status.mutedBy()),
                        view.receivers()),
                found.state(),
                routes,
                anonymous(found.verdict()),
                found.reason());
    }

    /// A provider's error is shown only if the history has it for a notification of this scope
    /// alone.
    private static Explanation withoutSharedReplies(Explanation found, List<Event> events) {
        List<Explanation.Way> routes =
                found.ways().stream()
                        .map(route ->
                                withTexts(
                                        route,
                                        each ->
                                                each.why().startsWith(FAILED)
                                                                && !failedAlone(route, each, events)
                                                        ? FAILED
                                                                + each.place()
                                                                + " failed; its reply may concern"
                                                                + " alerts outside your scope"
                                                        : each.why()))
                        .toList();
        if (routes.equals(found.ways())) {
            return found;
        }
        String verdict =
                routes.stream()
                        .flatMap(route -> route.ears().stream())
                        .map(Explanation.Ear::why)
                        .filter(text -> text.startsWith(FAILED))
                        .findFirst()
                        .orElseThrow();
        return new Explanation(found.alert(), found.state(), routes, verdict, found.reason());
    }

    private static boolean failedAlone(
            Explanation.Way route, Explanation.Ear integration, List<Event> events) {
        return events.reversed().stream()
                .filter(event ->
                        event.kind().isFailure()
                                && event.group().equals(route.groupKey())
                                && event.receiver().equals(integration.place()))
                .findFirst()
                .filter(event -> !event.detail().endsWith(ScopedHistory.SHARED))
                .isPresent();
    }

    private static Explanation.Way withTexts(
            Explanation.Way route, Function<Explanation.Ear, String> text) {
        return new Explanation.Way(
                route.routeId(),
                route.receiver(),
                route.groupKey(),
                route.groupLabels(),
                route.nextFlush(),
                route.mutedBy(),
                route.muted(),
                route.ears().stream()
                        .map(each ->
                                new Explanation.Ear(
                                        each.place(),
                                        each.lastTold(),
                                        text.apply(each),
                                        each.reason()))
                        .toList());
    }

    /// An alert's name can be any text, so all that follows it is dropped too.
    private static String anonymous(String text) {
        return text.replaceFirst("(?s)(inhibited by ).*", "$1" + ScopedHistory.FOREIGN_ALERT);
    }

    @Override
    public List<Alert> alerts() {
        return all.alerts().stream().filter(alert -> scope.contains(alert.labels())).toList();
    }

    @Override
    public List<Labels> labels(Set<Fingerprint> alerts) {
        return all.labels(alerts).stream().filter(scope::contains).toList();
    }

    @Override
    public boolean discards(String receiver) {
        return all.discards(receiver);
    }

    @Override
    public List<Route> routes(Labels alert) {
        return scope.contains(alert) ? all.routes(alert) : List.of();
    }

    @Override
    public boolean limitsGroups() {
        return all.limitsGroups();
    }

    @Override
    public boolean isLive(String member) {
        return all.isLive(member);
    }

    @Override
    public MemoryPool memory() {
        return all.memory();
    }
}
