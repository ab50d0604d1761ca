package tocsin.server.responses;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import tocsin.server.explain.NoiseReport.Count;
import tocsin.server.replay.FirstPage;
import tocsin.server.replay.ReplayReport;
import tocsin.server.replay.ReplayReport.Pages;
import tocsin.server.replay.ReplaySummary;

/// The report of a replay, in the API and from `tocsin replay`.
public record ReplayReportResponse(
    Instant from,
    Instant to,
    String verdict,
    List<ChangedPage> lost,
    List<ChangedPage> delayed,
    List<ChangedPage> newlyWoken,
    List<ChangedPage> added,
    List<ChangedPage> earlier,
    List<String> unevaluated,
    String scope,
    boolean complete,
    List<String> warnings,
    String night,
    Optional<Run> before,
    Run after) {

  public record Run(
      int rules,
      double tookSeconds,
      long fired,
      Pages notifications,
      long notificationsAtNight,
      List<Count> people,
      Map<String, SortedMap<LocalDate, Integer>> firedByAlertAndDay,
      Map<String, SortedMap<LocalDate, Pages>> notificationsByReceiverAndDay,
      List<Episode> episodes,
      long moreEpisodes,
      List<Notification> notificationList,
      long moreNotifications,
      Map<String, String> failing) {}

  public record ChangedPage(
      Map<String, String> labels,
      String receiver,
      String person,
      Instant at,
      boolean acknowledged,
      long delaySeconds) {}

  public record Episode(
      String alert, Map<String, String> labels, Instant start, Optional<Instant> end) {}

  public record Notification(
      Instant at,
      String receiver,
      String integration,
      Map<String, String> groupLabels,
      String status,
      String reason,
      int alerts) {}

  /// The long lists are views, so that writing a report does not copy it.
  public static ReplayReportResponse of(ReplayReport report) {
    ReplaySummary verdict = ReplaySummary.of(report);
    return new ReplayReportResponse(
        report.from(),
        report.to(),
        verdict.sentence(),
        Lists.transform(verdict.pages().lost(), page -> changed(page, Duration.ZERO)),
        Lists.transform(verdict.pages().delayed(), delay -> changed(delay.page(), delay.by())),
        Lists.transform(verdict.pages().added(true), each -> changed(each.page(), Duration.ZERO)),
        Lists.transform(verdict.pages().added(false), each -> changed(each.page(), Duration.ZERO)),
        Lists.transform(verdict.pages().earlier(), delay -> changed(delay.page(), delay.by())),
        verdict.unevaluated(),
        verdict.scope(),
        verdict.warnings().isEmpty() && verdict.unevaluated().isEmpty(),
        verdict.warnings(),
        report.night().toString(),
        report.before().map(ReplayReportResponse::run),
        run(report.after()));
  }

  private static ChangedPage changed(FirstPage page, Duration delay) {
    return new ChangedPage(
        page.labels().toMap(),
        page.receiver(),
        page.person(),
        page.at(),
        page.acknowledged(),
        delay.toSeconds());
  }

  private static Run run(ReplayReport.Run run) {
    List<Count> people =
        run.people().entrySet().stream()
            .map(each ->
                new Count(each.getKey(), each.getValue().firing(), each.getValue().atNight()))
            .toList();
    return new Run(
        run.rules(),
        run.took().toMillis() / 1e3,
        run.allFired(),
        run.allPages(""),
        run.allNights(),
        people,
        run.fired(),
        run.pages(),
        Lists.transform(run.episodes(), ReplayReportResponse::episode),
        run.moreEpisodes(),
        Lists.transform(run.notices(), ReplayReportResponse::notification),
        run.moreNotices(),
        run.failing());
  }

  private static Episode episode(ReplayReport.Episode episode) {
    return new Episode(episode.name(), episode.labels().toMap(), episode.start(), episode.end());
  }

  private static Notification notification(ReplayReport.Notice sent) {
    return new Notification(
        sent.at(),
        sent.receiver(),
        sent.integration(),
        sent.groupLabels().toMap(),
        sent.firing() ? "firing" : "resolved",
        sent.reason(),
        sent.alerts());
  }
}
