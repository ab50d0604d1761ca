package tocsin.config.internal;

import tocsin.labels.Quoting;
import tocsin.problem.internal.ProblemKind;
import tocsin.problem.internal.ProblemSettings;
import tocsin.yaml.Fields;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// The section `problems` of `tocsin.yml`.
///
/// @param names reports a last resort that is not among the defined receivers
public record ProblemsSection(ProblemSettings settings, Consumer<Set<String>> names) {
    public static ProblemsSection read(Fields top) {
        return top.fields("problems")
                .map(ProblemsSection::section)
                .orElse(new ProblemsSection(ProblemSettings.DEFAULT, _ -> {}));
    }

    private static ProblemsSection section(Fields fields) {
        var settings =
                new ProblemSettings(
                        fields.bool("alerts").orElse(true),
                        Set.copyOf(fields.texts("disable")),
                        fields.text("last_resort"),
                        fields.bool("stop_watchdog").orElse(false));
        List<String> known = ProblemKind.alarms().map(ProblemKind.Alarm::name).sorted().toList();
        settings.disabled().stream()
                .filter(name -> !known.contains(name))
                .sorted()
                .forEach(name ->
                        fields.problem(
                                "disable",
                                "expected one of "
                                        + String.join(", ", known)
                                        + ", found "
                                        + Quoting.quote(name)));
        if (settings.lastResort().isPresent() && !settings.alerts()) {
            fields.problem("last_resort", "gets nothing with alerts: false; remove one of them");
        }
        if (settings.stopWatchdog() && settings.lastResort().isEmpty()) {
            fields.problem(
                    "stop_watchdog",
                    "needs last_resort, which may be a receiver without integrations");
        }
        fields.done("problems");
        return new ProblemsSection(
                settings,
                defined ->
                        settings.lastResort()
                                .filter(name -> !defined.contains(name))
                                .ifPresent(name ->
                                        fields.problem(
                                                "last_resort",
                                                "undefined receiver "
                                                        + Quoting.quote(name)
                                                        + " used in problems")));
    }
}
