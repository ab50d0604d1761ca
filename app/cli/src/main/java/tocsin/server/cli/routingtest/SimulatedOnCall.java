package tocsin.server.cli.routingtest;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.files.FileErrors;
import tocsin.files.TextFiles;
import tocsin.loop.VirtualLoop;
import tocsin.notify.Peers;
import tocsin.oncall.BuiltInAlerts;
import tocsin.oncall.Heartbeats;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.OnCallMetrics;
import tocsin.oncall.Roster;
import tocsin.oncall.Rosters;
import tocsin.oncall.Schedule;
import tocsin.oncall.ScheduleNotices;
import tocsin.oncall.ScheduleProblem;
import tocsin.replica.LoneReplication;
import tocsin.rules.unittest.RuleTestFile.Test;
import tocsin.server.calendar.CalendarReader;

/// Runs schedules, heartbeats and their built-in alerts beside a virtual pipeline.
final class SimulatedOnCall {
  private final VirtualLoop loop;
  private final Instant start;
  private final Rosters rosters;
  private final Heartbeats heartbeats;

  /// Starts them with the calendars, overrides and pings of a test.
  ///
  /// @throws IllegalArgumentException if one of these is invalid
  SimulatedOnCall(
      Test test, Scenario scenario, OnCallConfig config, OnCallHost host, VirtualLoop loop) {
    this.loop = loop;
    this.start = test.start();
    this.rosters = host.rosters();
    scenario.calendars().forEach(this::readCalendar);
    scenario.overrides().forEach(this::override);

    var replication = new LoneReplication();
    var registry = new PrometheusRegistry();
    BuiltInAlerts notices = host.notices(test.externalUrl());
    this.heartbeats =
        new Heartbeats(
            replication,
            loop,
            Peers.alone("test"),
            notices,
            new OnCallMetrics(registry, rosters, loop::now));
    heartbeats.use(config.heartbeats());
    heartbeats.start();
    scenario.pings().forEach(each -> loop.after(each.period().from(), () -> ping(each)));

    // As on a member, gaps count once a calendar has been read.
    Predicate<Schedule> isKnown =
        schedule ->
            schedule.calendar().isEmpty() || scenario.calendars().containsKey(schedule.name());
    new ScheduleNotices(
            replication,
            loop,
            rosters,
            roster ->
                isKnown.test(roster.schedule())
                    ? ScheduleProblem.of(roster, loop.now())
                    : List.of(),
            notices)
        .start();
  }

  void arrived(Alert alert) {
    heartbeats.arrived(alert);
  }

  /// Who is on call for a schedule at a time; empty if it is unknown.
  Optional<List<String>> people(String schedule, Instant at) {
    return rosters.get(schedule).map(roster -> List.copyOf(roster.at(at).keySet()));
  }

  private Schedule schedule(String name) {
    return rosters.get(name).orElseThrow().schedule();
  }

  private void readCalendar(String name, Path file) {
    try {
      var content =
          CalendarReader.read(
              TextFiles.bytes(file), schedule(name).location(), start, start.plus(Roster.HORIZON));
      if (!content.warnings().isEmpty()) {
        throw new IOException(String.join("; ", content.warnings()));
      }
      rosters.useEvents(name, content.events());
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "input_calendars: " + file + ": " + FileErrors.reason(e), e);
    }
  }

  private void override(Scenario.Cover cover) {
    try {
      var _ =
          rosters.add(
              schedule(cover.schedule()),
              new Rosters.Request(
                  cover.add(),
                  cover.remove(),
                  start.plus(cover.period().from()),
                  start.plus(cover.period().until()),
                  "",
                  "test"));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("input_overrides: " + e.getMessage(), e);
    }
  }

  private void ping(Scenario.Pings pings) {
    if (pings.period().contains(Duration.between(start, loop.now()))) {
      var _ = heartbeats.ping(heartbeats.get(pings.heartbeat()).orElseThrow());
      pings.every().ifPresent(interval -> loop.after(interval, () -> ping(pings)));
    }
  }
}
