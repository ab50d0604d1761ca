package tocsin.problem.detect;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;

/// The label sets that an alarm may have, best first:
///
/// 1. The labels of lost alerts that routes match on, with their severity and then lower ones.
/// 2. `problems.labels`, as a warning, or lower if the lost alerts are.
/// 3. If the problem is urgent, `problems.labels` and then the labels of the lost alerts, with the
///    urgent severities.
///
/// @param hasLostPage whether one of the lost alerts is urgent
/// @param usual the alarm's usual labels, after relabeling
/// @param configured `problems.labels`
record AlarmRows(
    RouteFacts routes, Problem problem, boolean hasLostPage, Labels usual, Labels configured) {
  private static final String WARNING = "warning";

  /// The label sets of lost alerts that are tried.
  private static final int MAX_LOST = 5;

  /// Whether the problem may page. A dead sender, a failing rule and a sick member have no lost
  /// alert, and may. An alert without a route is often meant to have none, so only a severity that
  /// is known to be critical counts there.
  boolean isUrgent() {
    return switch (problem.kind()) {
      case RELOAD_FAILED, CONFIG_INVALID, OVERLOADED -> false;
      case RECEIVER_FAILING, PAGING_FAILED -> problem.lost().isEmpty() || hasLostPage;
      case SERIES_WITHOUT_SOURCE, SOURCES_MERGED -> false;
      // Its detector lowers the severity while another source lives.
      case SOURCE_SILENT -> !usual.has(AlarmLabels.COPY);
      case TEAM_CONFIG_REJECTED, TEAM_LIMIT_REACHED, ALERTS_REJECTED, EVENT_REFUSED -> hasLostPage;
      case ALERTS_UNROUTED ->
          problem.lost().stream().anyMatch(each -> Severity.of(each) == Severity.CRITICAL);
      default -> true;
    };
  }

  /// The usual labels with `problems.labels`.
  Labels plain() {
    return with(configured);
  }

  List<Labels> all() {
    var rows = new LinkedHashSet<Labels>();
    List<Labels> lost =
        problem.lost().stream().map(this::routedBy).distinct().limit(MAX_LOST).toList();
    boolean isWarningOnly = problem.kind() == ProblemKind.ALERTS_UNROUTED;
    for (Labels alert : lost) {
      add(rows, alert, isWarningOnly ? List.of(WARNING) : downFrom(severityOf(alert)));
    }
    String worst = lost.isEmpty() ? WARNING : severityOf(lost.getFirst());
    add(rows, configured, List.of(Severity.of(worst) == Severity.INFO ? worst : WARNING));
    if (isUrgent() && !isWarningOnly) {
      List<String> urgent =
          Stream.concat(Stream.of("critical"), routes.severities(Severity.CRITICAL).stream())
              .toList();
      add(rows, configured, urgent);
      lost.forEach(alert -> add(rows, alert, urgent));
    }
    return List.copyOf(rows);
  }

  private Labels routedBy(Labels lost) {
    return routes.routingLabels(lost).with(AlarmLabels.SEVERITY, lost.get(AlarmLabels.SEVERITY));
  }

  /// An alarm always has a severity, and never the one that marks `Watchdog`.
  private static String severityOf(Labels lost) {
    return switch (lost.get(AlarmLabels.SEVERITY)) {
      case "" -> WARNING;
      case "none" -> "info";
      case String own -> own;
    };
  }

  private List<String> downFrom(String own) {
    Severity level = Severity.of(own);
    var severities = new ArrayList<>(List.of(own));
    if (level.isUrgent()) {
      severities.addAll(routes.severities(Severity.WARNING));
      severities.add(WARNING);
    }
    if (level != Severity.INFO) {
      severities.addAll(routes.severities(Severity.INFO));
    }
    return severities;
  }

  private void add(LinkedHashSet<Labels> rows, Labels labels, List<String> severities) {
    Labels alarm = with(labels);
    severities.forEach(each -> rows.add(AlarmLabels.withSeverity(problem.kind(), alarm, each)));
  }

  /// The name, the severity and the subject of the alarm stay as they are.
  private Labels with(Labels more) {
    var labels = usual.toBuilder();
    AlarmLabels.subject(more)
        .filter(name -> !problem.subject().has(name))
        .forEachLabel(labels::set);
    return labels.build();
  }
}
