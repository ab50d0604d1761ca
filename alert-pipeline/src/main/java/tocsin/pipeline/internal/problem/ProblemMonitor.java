package tocsin.pipeline.internal.problem;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.alert.Alert;
import tocsin.cluster.ClusterView;
import tocsin.loop.EventLoop;
import tocsin.oncall.internal.Heartbeat;
import tocsin.oncall.internal.OnCallHost;
import tocsin.pipeline.AlertPipeline;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Detectors;
import tocsin.problem.internal.ListedProblem;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.ProblemKind;
import tocsin.problem.internal.ProblemList;
import tocsin.problem.internal.ProblemSettings;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Keeps the list of problems up to date, and raises their alerts. Confined to the pipeline's loop.
///
/// ```text
/// detectors -> ProblemList -> ProblemAlerts -> the user's routes
///                                  +-> AlarmCopies -> the other severity -> the last resort
/// ```
///
/// Every member does all of this by itself. They raise the same alerts, which the pipeline notifies
/// once.
public final class ProblemMonitor {
    private final EventLoop loop;
    private final Supplier<Config> config;
    private final Detectors detectors;
    private final ProblemAlerts alerts;
    private final ProblemList list;
    private List<Problem> reported = List.of();
    private boolean started;

    /// The components that it uses.
    ///
    /// @param ruleAlerts sends alerts as those of rules are sent
    public record Parts(
            EventLoop loop,
            AlertPipeline pipeline,
            OnCallHost host,
            ClusterView cluster,
            Consumer<List<Alert>> ruleAlerts,
            String externalUrl) {}

    /// What a reload can change.
    ///
    /// @param teamLabel empty without teams
    /// @param relabel gives the alerts of rules the labels with which they are routed
    public record Config(
            ProblemSettings settings,
            Collection<Heartbeat> heartbeats,
            Optional<String> teamLabel,
            UnaryOperator<List<Alert>> relabel) {
        /// For a server without teams and external labels.
        public static Config of(ProblemSettings settings) {
            return new Config(settings, List.of(), Optional.empty(), UnaryOperator.identity());
        }
    }

    /// @param others further detectors, which run on the loop and must not block
    public ProblemMonitor(
            Parts parts, Supplier<Config> config, PrometheusRegistry registry, Detector... others) {
        this.loop = parts.loop();
        this.config = config;
        var paging = new PagingFailures(parts.host(), () -> config.get().settings(), registry);
        Stream<Detector> own =
                Stream.of(
                        paging,
                        new FailingReceivers(parts.pipeline(), parts.host(), paging),
                        new UnroutedAlerts(parts.pipeline(), parts.host()),
                        new ExpiredWatchdogs(parts, config),
                        new LongSilences(parts.pipeline()),
                        _ -> deadEnds(parts.host()));
        detectors = new Detectors(Stream.concat(own, Stream.of(others)).toList());
        alerts =
                new ProblemAlerts(
                        parts, config, new AlarmDelivery(parts.pipeline(), parts.host(), paging));
        list = new ProblemList(alerts::firing, registry);
    }

    private static List<Problem> deadEnds(OnCallHost host) {
        return host.deadEnds().stream()
                .map(each ->
                        Problem.quiet(
                                        ProblemKind.DEAD_END,
                                        "Dead end: " + each.text(),
                                        "Correct the configuration.")
                                .ownedBy(host.reach().scopeOf(each.receiver())))
                .toList();
    }

    /// Begins to check and to raise alerts, once the state of peers has arrived.
    public void start() {
        started = true;
        alerts.adopt();
        if (!reported.isEmpty()) {
            check();
        }
        loop.after(Detectors.INTERVAL, this::repeat);
    }

    /// Replaces the problems that were found outside the pipeline.
    public void report(List<Problem> found) {
        if (!found.equals(reported)) {
            reported = found;
            check();
        }
    }

    /// Thread-safe.
    public List<ListedProblem> current() {
        return list.current();
    }

    private void repeat() {
        loop.after(Detectors.INTERVAL, this::repeat);
        check();
    }

    private void check() {
        Config current = config.get();
        list.update(
                Stream.concat(detectors.find(loop.now()).stream(), reported.stream()).toList(),
                alarm -> started && current.settings().allows(alarm),
                current.teamLabel(),
                loop.now());
        alerts.raise(
                list.current().stream()
                        .map(ListedProblem::problem)
                        .filter(each ->
                                each.state() == Problem.State.FIRING
                                        && each.kind().alarm().isPresent())
                        .toList());
    }
}
