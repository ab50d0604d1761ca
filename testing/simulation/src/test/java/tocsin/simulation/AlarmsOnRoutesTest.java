package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.NO_RULES;
import static tocsin.simulation.RouteShapes.LAST_RESORT;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.pipeline.PipelineConfig;
import tocsin.problem.detect.RouteFacts;
import tocsin.routing.Route;
import tocsin.simulation.RouteShapes.Shape;

/// Alarms do no harm on routes that were written without them. With `tocsin.alarm.print`, it prints
/// who hears of each broken receiver.
@Tag("long")
final class AlarmsOnRoutesTest {
  private static final String SHAPES = "tocsin.simulation.RouteShapes#all";
  private static final String ALARMS_ON = "problems: {last_resort: " + LAST_RESORT + "}";
  private static final Labels WATCHDOG = Labels.of("alertname", "Watchdog", "severity", "none");
  private static final SendResult REFUSED =
      new SendResult.Refused(SendResult.FailureReason.AUTH_ERROR, "401");
  private static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503");

  /// A configuration, and an alert of each of several severities for each of its routes.
  private record Routes(PipelineConfig config, List<Labels> alerts) {
    static Routes of(Shape shape) {
      PipelineConfig config =
          SimSetup.configuration(shape.file(), "{}", NO_RULES).routing().pipeline();
      var facts = new RouteFacts(config.route());
      List<Labels> alerts =
          facts.routes().stream()
              .flatMap(route -> facts.example(route).stream())
              .filter(alert -> !alert.get("alertname").equals("Watchdog"))
              .flatMap(alert ->
                  Stream.of(alert.get("severity"), "critical", "warning", "info")
                      .map(severity -> alert.with("severity", severity)))
              .distinct()
              .toList();
      return new Routes(config, alerts);
    }

    Set<String> reachedBy(Labels alert) {
      Set<String> matched =
          config.route().match(alert).stream().map(Route::receiver).collect(Collectors.toSet());
      return receivers().stream().filter(matched::contains).collect(Collectors.toSet());
    }

    List<String> receivers() {
      return config.receivers().stream()
          .filter(each -> !each.integrations().isEmpty() && !each.name().equals(LAST_RESORT))
          .map(Receiver::name)
          .toList();
    }

    boolean isPager(String receiver) {
      return config.receivers().stream()
          .filter(each -> each.name().equals(receiver))
          .flatMap(each -> each.integrations().stream())
          .anyMatch(each -> each.name().matches("pagerduty|opsgenie|victorops"));
    }

    boolean getsLowAlerts(String receiver) {
      return alerts.stream()
          .anyMatch(alert -> !isUrgent(alert) && reachedBy(alert).contains(receiver));
    }
  }

  private static boolean isUrgent(Labels alert) {
    return Severity.of(alert).isUrgent();
  }

  private static boolean isAlarm(Alert alert) {
    return alert.name().startsWith("Tocsin");
  }

  private record Sent(String contents, Instant at) {}

  @ParameterizedTest
  @MethodSource(SHAPES)
  void theUsersNotificationsAreTheSameWithAlarmsOnAndOff(Shape shape) {
    Map<String, List<Sent>> with = dayOfFailures(shape, ALARMS_ON);
    Map<String, List<Sent>> without = dayOfFailures(shape, "problems: {alerts: false}");
    assertThat(with)
        .usingRecursiveComparison()
        .ignoringFieldsOfTypes(Instant.class)
        .isEqualTo(without);
    // Like any notification, an alarm can show that an outage is over before the next retry
    // would.
    with.forEach((group, sent) -> {
      for (int i = 0; i < sent.size(); i++) {
        Instant usual = without.get(group).get(i).at();
        assertThat(sent.get(i).at())
            .as(group)
            .isBetween(usual.minusSeconds(60), usual.plusSeconds(5));
      }
    });
  }

  /// The notifications with an alert of the user, by integration and group.
  private static Map<String, List<Sent>> dayOfFailures(Shape shape, String own) {
    Routes routes = Routes.of(shape);
    var random = new SplittableRandom(1);
    try (var site = new ProblemSite(1, shape.file(), own, NO_RULES)) {
      site.posted.add(WATCHDOG);
      for (int round = 0; round < 6; round++) {
        site.broken.clear();
        for (String receiver : routes.receivers()) {
          if (random.nextInt(3) == 0) {
            site.broken.put(receiver, random.nextBoolean() ? REFUSED : DOWN);
          }
        }
        if (round == 2) {
          site.posted.remove(WATCHDOG);
        }
        for (int step = 0; step < 4; step++) {
          Labels alert = routes.alerts().get(random.nextInt(routes.alerts().size()));
          if (!site.posted.remove(alert)) {
            site.posted.add(alert);
          }
          site.pass(4);
        }
      }
      var sent = new TreeMap<String, List<Sent>>();
      for (Notification each : site.accepted) {
        if (!each.alerts().stream().allMatch(AlarmsOnRoutesTest::isAlarm)) {
          String contents =
              each.alerts().stream()
                  .map(alert -> alert.labels() + (alert.isResolved(each.now()) ? " resolved" : ""))
                  .collect(Collectors.joining(", "));
          sent.computeIfAbsent(each.receiver() + " " + each.groupKey(), _ -> new ArrayList<>())
              .add(new Sent(contents, each.now()));
        }
      }
      return sent;
    }
  }

  @ParameterizedTest
  @MethodSource(SHAPES)
  void aHealthyDayRaisesNoAlarm(Shape shape) {
    Routes routes = Routes.of(shape);
    try (var site = new ProblemSite(3, shape.file(), ALARMS_ON, NO_RULES)) {
      site.sender = "http://prometheus.invalid/graph";
      Labels staging = WATCHDOG.with("cluster", "staging");
      site.posted.addAll(List.of(WATCHDOG, staging));
      routes.alerts().stream()
          .filter(alert -> !isUrgent(alert) || !routes.reachedBy(alert).isEmpty())
          .limit(20)
          .forEach(site.posted::add);
      if (shape.name().equals("negative matchers")) {
        site.posted.add(Labels.of("alertname", "Excluded", "severity", "critical", "env", "test"));
      }
      assertThat(site.pass(6)).isEmpty();

      site.first().silence(Matcher.equal("cluster", "staging"), Duration.ofHours(2), () -> {});
      site.posted.remove(staging);
      Set<Labels> beforeRestart = Set.copyOf(site.posted);
      site.posted.clear();
      assertThat(site.pass(6)).as("a restart of Prometheus").isEmpty();
      beforeRestart.forEach(alert -> site.posted.add(alert.with("region", "west")));
      assertThat(site.pass(12)).as("new external labels").isEmpty();

      site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
      assertThat(site.pass(15)).as("a rolling restart").isEmpty();
      assertThat(site.first().pipeline().views().all()).noneMatch(AlarmsOnRoutesTest::isAlarm);
    }
  }

  @ParameterizedTest
  @MethodSource(SHAPES)
  void aLostPageIsHeardOfAndALostLowAlertWakesNobody(Shape shape) {
    Routes routes = Routes.of(shape);
    for (String broken : routes.receivers()) {
      for (boolean urgent : List.of(true, false)) {
        routes.alerts().stream()
            .filter(alert -> isUrgent(alert) == urgent && routes.reachedBy(alert).contains(broken))
            .findFirst()
            .ifPresent(alert -> lose(shape, routes, broken, alert));
      }
    }
  }

  private static void lose(Shape shape, Routes routes, String broken, Labels alert) {
    try (var site = new ProblemSite(1, shape.file(), ALARMS_ON, NO_RULES)) {
      site.broken.put(broken, REFUSED);
      site.posted.add(alert);
      site.pass(20);
      var hearing = new TreeSet<String>();
      for (Notification each : site.accepted) {
        for (Alert alarm : each.alerts()) {
          if (isAlarm(alarm)) {
            hearing.add(each.receiver());
            assertThat(alarm.annotations().get("summary")).contains(alert.get("alertname"));
          }
        }
      }
      boolean wasTried = !site.first().pipeline().notifications().outboxEntries().open().isEmpty();
      String row =
          "%s | %s | %s | %s"
              .formatted(shape, broken, alert.get("severity"), wasTried ? hearing : "muted");
      if (Boolean.getBoolean("tocsin.alarm.print")) {
        System.out.println(row);
      }
      if (isUrgent(alert)) {
        assertThat(hearing.contains(LAST_RESORT)).as(row).isEqualTo(wasTried);
        return;
      }
      if (broken.equals(routes.config().route().receiver())) {
        hearing.remove(LAST_RESORT);
      }
      hearing.removeAll(routes.reachedBy(alert));
      assertThat(hearing).as(row).allMatch(routes::getsLowAlerts).noneMatch(routes::isPager);
    }
  }
}
