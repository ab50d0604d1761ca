package tocsin.config.settings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.problem.AlarmLabels;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemSettings;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;

/// The section `problems` of `tocsin.yml`.
///
/// @param names reports a last resort that is not among the defined receivers
record ProblemsSection(ProblemSettings settings, Consumer<Set<String>> names) {
  private static final List<String> RESERVED =
      List.of(Labels.METRIC_NAME, Labels.ALERT_NAME, AlarmLabels.SEVERITY, AlarmLabels.COPY);

  public static ProblemsSection read(Fields top, ProblemSettings defaults) {
    return top.fields("problems")
        .map(fields -> section(fields, defaults.labels()))
        .orElse(new ProblemsSection(defaults, _ -> {}));
  }

  private static Labels labels(Fields fields, Labels defaults) {
    Map<String, String> labels = fields.textMap("labels");
    for (String name : labels.keySet()) {
      if (RESERVED.contains(name)) {
        fields.problem(
            "labels", new Diagnostic("Tocsin sets the label " + name + " itself", "remove it"));
      } else if (!LabelNames.isUtf8(name)) {
        fields.problem("labels", Quoting.quote(name) + " is not a valid label name");
      }
    }
    return fields.has("labels") ? Labels.of(labels) : defaults;
  }

  private static ProblemsSection section(Fields fields, Labels defaultLabels) {
    var settings =
        new ProblemSettings(
            fields.bool("alerts").orElse(true),
            Set.copyOf(fields.texts("disable")),
            labels(fields, defaultLabels),
            fields.text("last_resort"),
            fields.bool("stop_watchdog").orElse(false));
    List<String> known = ProblemKind.alarms().map(ProblemKind.Alarm::name).sorted().toList();
    settings.disabled().stream()
        .filter(name -> !known.contains(name))
        .sorted()
        .forEach(name ->
            fields.problem(
                "disable",
                "expected one of " + String.join(", ", known) + ", found " + Quoting.quote(name)));
    if (settings.lastResort().isPresent() && !settings.alerts()) {
      fields.problem(
          "last_resort", new Diagnostic("gets nothing with alerts: false", "remove one of them"));
    }
    if (fields.has("labels") && !settings.alerts()) {
      fields.problem(
          "labels", new Diagnostic("have no effect with alerts: false", "remove one of them"));
    }
    if (settings.stopWatchdog() && settings.lastResort().isEmpty()) {
      fields.problem(
          "stop_watchdog", "needs last_resort, which may be a receiver without integrations");
    }
    fields.done("problems");
    return new ProblemsSection(
        settings,
        defined ->
            settings
                .lastResort()
                .filter(name -> !defined.contains(name))
                .ifPresent(name ->
                    fields.problem(
                        "last_resort",
                        "undefined receiver " + Quoting.quote(name) + " used in problems")));
  }
}
