package tocsin.server.ui.explain;

import java.util.List;
import java.util.stream.Stream;
import tocsin.pipeline.Explanation;
import tocsin.server.explain.AlertReport;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.Stage;

/// One stage in the row that draws an alert's path.
///
/// @param style the CSS class of its colour
record StageBox(String title, String caption, String style, boolean isDeciding) {
  static List<StageBox> row(AlertReport alert, String state) {
    Stage deciding = alert.deciding();
    return Stream.of(Stage.values())
        .filter(stage -> isOnPath(stage, alert))
        .map(stage ->
            stage.compareTo(alert.reached()) > 0
                ? new StageBox(stage.title(), "not reached", "unreached", false)
                : new StageBox(
                    stage.title(),
                    caption(stage, alert, state),
                    stage == deciding ? style(alert) : "ok",
                    stage == deciding))
        .toList();
  }

  private static boolean isOnPath(Stage stage, AlertReport alert) {
    return stage != Stage.RULE
        && (stage != Stage.ON_CALL
            || stage == alert.reached()
            || alert.path().stream().anyMatch(each -> each.stage() == stage));
  }

  private static String style(AlertReport alert) {
    return switch (alert.reason()) {
      case SENT, RESOLUTION_SENT -> alert.deciding() == alert.reached() ? "ok" : "warning";
      case SILENCED, INHIBITED, TIME_MUTED -> "muted";
      case DELIVERY_RETRYING, DELIVERY_REJECTED, DELIVERY_EXPIRED, NOT_DELIVERED, NOT_ANSWERED ->
          "failing";
      default -> "warning";
    };
  }

  private static String caption(Stage stage, AlertReport alert, String state) {
    if (stage == alert.reached()) {
      return alert.reason().summary();
    }
    if (alert.path().stream()
        .anyMatch(each ->
            each.stage() == stage && each.leads() && each.kind() == PathLine.Kind.NEAR_MISS)) {
      return "near miss";
    }
    return switch (stage) {
      case RULE, ALERT -> state;
      case ROUTE -> ShortForms.some(alert.receivers());
      case GROUP -> "grouped";
      case MUTING -> alert.current().filter(StageBox::isMuted).isPresent() ? "muted now" : "passed";
      case ON_CALL, NOTIFICATION -> "passed";
    };
  }

  private static boolean isMuted(Explanation current) {
    return !current.alert().status().silencedBy().isEmpty()
        || !current.alert().status().inhibitedBy().isEmpty()
        || current.ways().stream().anyMatch(route -> !route.muted().isEmpty());
  }
}
