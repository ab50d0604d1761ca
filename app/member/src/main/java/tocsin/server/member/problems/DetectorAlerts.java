package tocsin.server.member.problems;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.ProblemKind;
import tocsin.server.member.configuration.ActiveConfiguration;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the built-in alerts that their detectors send themselves, as they pass, and drops those
/// that are turned off. Thread-safe.
public final class DetectorAlerts implements Detector {
    private final ActiveConfiguration config;
    private final Map<Labels, Alert> sent = new ConcurrentHashMap<>();

    private static final Map<String, ProblemKind> KINDS =
            Stream.of(ProblemKind.values())
                    .filter(kind ->
                            kind.alarm()
                                    .filter(alarm -> alarm.outlet() == ProblemKind.Outlet.DETECTOR)
                                    .isPresent())
                    .collect(
                            Collectors.toMap(
                                    kind -> kind.alarm().orElseThrow().name(), kind -> kind));

    public DetectorAlerts(ActiveConfiguration config) {
        this.config = config;
    }

    /// Whether a batch is to be sent. Detectors send one alert at a time, and unlike a rule of the
    /// same name, link to no graph.
    public boolean admit(List<Alert> batch) {
        if (batch.size() != 1
                || !KINDS.containsKey(batch.getFirst().name())
                || batch.getFirst().generatorUrl().contains("/graph?")) {
            return true;
        }
        Alert alert = batch.getFirst();
        sent.put(alert.labels(), alert);
        return !config.current().onCall().problems().disabled().contains(alert.name());
    }

    @Override
    public List<Problem> find(Instant now) {
        sent.values().removeIf(alert -> alert.isResolved(now));
        return sent.values().stream()
                .map(alert ->
                        Problem.of(
                                Objects.requireNonNull(KINDS.get(alert.name())),
                                alert,
                                alert.annotations()
                                        .find("description")
                                        .orElse("See the Cluster page.")))
                .toList();
    }
}
