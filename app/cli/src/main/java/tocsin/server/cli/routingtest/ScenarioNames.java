package tocsin.server.cli.routingtest;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import tocsin.labels.Quoting;
import tocsin.notify.Receiver;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Schedule;
import tocsin.rules.unittest.RuleTestFile.Test;
import tocsin.server.files.JoinedFiles;

/// Refuses names that the configuration lacks. A misspelt one could otherwise let a test pass.
final class ScenarioNames {
  private static final int MAX_LISTED = 20;

  private ScenarioNames() {}

  /// @throws IllegalArgumentException for the first unknown name
  static void check(Test test, Scenario scenario, JoinedFiles files) {
    OnCallConfig onCall = files.onCall();
    List<String> sending =
        files.pipeline().receivers().stream()
            .filter(each -> !each.integrations().isEmpty())
            .map(Receiver::name)
            .toList();
    String receiver = "a receiver with an integration";
    scenario
        .failures()
        .forEach(each -> require("input_failures", each.receiver(), receiver, sending));
    test.routing()
        .notificationChecks()
        .forEach(each -> require("notification_test", each.receiver(), receiver, sending));
    scenario
        .overrides()
        .forEach(each ->
            require("input_overrides", each.schedule(), "a schedule", onCall.schedules().keySet()));
    scenario
        .pings()
        .forEach(each ->
            require("input_pings", each.heartbeat(), "a heartbeat", onCall.heartbeats().keySet()));
    scenario
        .calendars()
        .keySet()
        .forEach(name ->
            require("input_calendars", name, "a schedule with a calendar", withCalendar(onCall)));
    scenario.checks().stream()
        .flatMap(check -> check.expected().stream())
        .flatMap(page -> page.person().stream())
        .forEach(name ->
            require(
                "exp_pages",
                name,
                "a person with a receiver of their own",
                onCall.peopleByReceiver().values()));
  }

  /// The schedules that have a calendar, in order.
  static List<String> withCalendar(OnCallConfig onCall) {
    return onCall.schedules().values().stream()
        .filter(each -> each.calendar().isPresent())
        .map(Schedule::name)
        .sorted()
        .toList();
  }

  private static void require(String key, String name, String kind, Collection<String> known) {
    if (!known.contains(name)) {
      String examples =
          known.stream().distinct().sorted().limit(MAX_LISTED).collect(Collectors.joining(", "));
      throw new IllegalArgumentException(
          key
              + ": "
              + Quoting.quote(name)
              + " is not "
              + kind
              + (known.isEmpty() ? "" : ", such as " + examples));
    }
  }
}
