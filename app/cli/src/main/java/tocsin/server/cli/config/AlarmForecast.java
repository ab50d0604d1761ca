package tocsin.server.cli.config;

import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.oncall.internal.Reach;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.internal.ConfiguredReach;
import tocsin.problem.internal.AlarmLabels;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.ProblemKind;
import tocsin.problem.internal.ProblemSettings;
import tocsin.routing.Route;
import tocsin.server.files.JoinedFiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Says who would hear of it if the default receiver broke, while nothing is muted.
final class AlarmForecast {
    private AlarmForecast() {}

    /// If the default receiver discards its alerts, it is about that of critical alerts. Empty if
    /// that does too.
    static Optional<String> of(JoinedFiles files) {
        PipelineConfig config = files.pipeline();
        Reach reach = ConfiguredReach.offline(config.receivers(), config.outbox(), files.onCall());
        return Stream.concat(
                        Stream.of(config.route()),
                        config.route().match(Labels.of("severity", "critical")).stream())
                .map(Route::receiver)
                .filter(name -> !reach.discards(name))
                .findFirst()
                .map(broken ->
                        "If the receiver "
                                + Quoting.quote(broken)
                                + " breaks, "
                                + outcome(
                                        broken, config.route(), reach, files.onCall().problems()));
    }

    private static String outcome(
            String broken, Route tree, Reach reach, ProblemSettings settings) {
        Optional<String> integration = reach.integrations(broken).stream().findFirst();
        ProblemKind kind =
                integration.isPresent() ? ProblemKind.RECEIVER_FAILING : ProblemKind.PAGING_FAILED;
        Labels subject = Labels.of("receiver", broken);
        Labels alert =
                AlarmLabels.of(
                        kind,
                        integration
                                .map(type -> subject.with("integration", type + "[0]"))
                                .orElse(subject));
        String name = alert.get(Labels.ALERT_NAME);
        if (!settings.allows(kind.alarm().orElseThrow())) {
            return "nobody will hear of it, because " + name + " is turned off";
        }
        var steps = new ArrayList<>(List.of(alert));
        if (settings.alerts()) {
            steps.add(AlarmLabels.otherSeverity(alert));
        }
        settings.lastResort()
                .ifPresent(_ -> steps.add(AlarmLabels.lastResort(alert, Optional.empty())));
        Set<String> standIns = integration.isPresent() ? reach.others(broken) : Set.of();
        return steps.stream()
                .map(labels ->
                        Problem.names(
                                tree.match(labels).stream()
                                        .map(Route::receiver)
                                        .flatMap(to ->
                                                to.equals(broken)
                                                        ? standIns.stream()
                                                        : Stream.of(to))
                                        .filter(to -> !reach.discards(to))
                                        .map(Quoting::quote)))
                .filter(names -> !names.isEmpty())
                .findFirst()
                .map(names -> name + " will go to " + names)
                .orElse(
                        settings.stopWatchdog()
                                ? "Watchdog will stop"
                                : "nobody will hear of it; name another receiver in"
                                        + " problems.last_resort of tocsin.yml");
    }
}
