package tocsin.problem.detect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.pipeline.PipelineConfig;
import tocsin.problem.AlarmLabels;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemSettings;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;

/// Turns `problems.last_resort` into a first route, and `stop_watchdog` into an inhibition rule.
/// Delivery and explanations thus need no special case. Neither matches what a team can post.
public final class LastResort {
  private static final String LONG_SILENCE = ProblemKind.LONG_SILENCE.alarmName();

  private LastResort() {}

  /// The configuration stays as it is if it lacks the receiver, as one from the configuration API
  /// may.
  public static PipelineConfig addTo(
      PipelineConfig config, ProblemSettings settings, Optional<String> teamLabel) {
    Optional<String> receiver =
        settings
            .lastResort()
            .filter(name -> config.receivers().stream().anyMatch(each -> each.name().equals(name)));
    if (receiver.isEmpty()) {
      return config;
    }
    var copies = new ArrayList<>(List.of(AlarmLabels.LAST_RESORT));
    teamLabel.ifPresent(label -> copies.add(Matcher.equal(label, "")));
    RouteSpec daily =
        route(
            receiver,
            List.of(Matcher.equal(Labels.ALERT_NAME, LONG_SILENCE)),
            Duration.ofDays(1),
            List.of());
    Route tree =
        config
            .route()
            .withFirst(List.of(route(receiver, copies, Duration.ofHours(4), List.of(daily))));
    var inhibitions = new ArrayList<>(config.inhibitRules());
    if (settings.stopWatchdog()) {
      var sources = new ArrayList<>(copies);
      sources.add(Matcher.equal(AlarmLabels.TEAM, ""));
      sources.add(Matcher.of(MatchType.NOT_EQUAL, Labels.ALERT_NAME, LONG_SILENCE));
      inhibitions.add(
          new InhibitRule(
              "problems.stop_watchdog",
              sources,
              List.of(Matcher.of(MatchType.MATCHES, Labels.ALERT_NAME, "Watchdog|TocsinHeartbeat")),
              List.of()));
    }
    return new PipelineConfig(
        tree,
        config.receivers(),
        inhibitions,
        config.timeIntervals(),
        config.resolveTimeout(),
        config.routeLabels(),
        config.outbox());
  }

  static boolean isIn(Route tree) {
    return tree.children().stream()
        .limit(1)
        .anyMatch(first -> first.matchers().contains(AlarmLabels.LAST_RESORT));
  }

  private static RouteSpec route(
      Optional<String> receiver,
      List<Matcher> matchers,
      Duration repeat,
      List<RouteSpec> children) {
    return new RouteSpec(
        receiver,
        matchers,
        false,
        Optional.of(GroupBy.names(Labels.ALERT_NAME)),
        Optional.of(Duration.ofSeconds(30)),
        Optional.of(Duration.ofMinutes(5)),
        Optional.of(repeat),
        List.of(),
        List.of(),
        Map.of(),
        children);
  }
}
