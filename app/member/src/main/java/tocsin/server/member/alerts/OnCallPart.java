package tocsin.server.member.alerts;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import tocsin.loop.EventLoop;
import tocsin.oncall.BuiltInAlerts;
import tocsin.oncall.Calendars;
import tocsin.oncall.Heartbeats;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallMetrics;
import tocsin.oncall.Rosters;
import tocsin.oncall.ScheduleNotices;
import tocsin.pipeline.Handoffs;
import tocsin.problem.Problem;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.Work;

/// Runs heartbeats, calendars and the notices of schedules on the pipeline's loop. They are not
/// part of the pipeline, because a replay finds their alerts in the history.
public record OnCallPart(
    EventLoop loop, Heartbeats heartbeats, Calendars calendars, ScheduleNotices schedules) {
  public static OnCallPart open(
      PipelinePart pipeline,
      MeshPart mesh,
      String externalUrl,
      OnCallConfig config,
      Environment environment) {
    EventLoop loop = pipeline.loop();
    Executor fetchers = environment.executor("calendar", Work.CONFIGURATION);
    OnCallPart part =
        loop.ask(
                () -> {
                  BuiltInAlerts notices = pipeline.onCallHost().notices(externalUrl);
                  Rosters rosters = pipeline.onCallHost().rosters();
                  var metrics =
                      new OnCallMetrics(environment.registry(), rosters, environment.clock());
                  var heartbeats =
                      new Heartbeats(mesh.replication(), loop, pipeline.modes(), notices, metrics);
                  pipeline.pipeline().onArrival(heartbeats::arrived);
                  var calendars =
                      new Calendars(
                          mesh.replication(),
                          loop,
                          pipeline.modes(),
                          rosters,
                          environment.outputs().calendars(),
                          fetchers,
                          metrics);
                  var schedules =
                      new ScheduleNotices(
                          mesh.replication(), loop, rosters, calendars::problems, notices);
                  var handoffs = new Handoffs(pipeline.pipeline(), loop::now);
                  schedules.onHandoff(
                      (schedule, person) -> handoffs.tell(schedule, person, notices));
                  return new OnCallPart(loop, heartbeats, calendars, schedules);
                })
            .join();
    part.use(config);
    return part;
  }

  public void start() {
    loop.executeUnbounded(heartbeats::start);
    loop.executeUnbounded(calendars::start);
    loop.executeUnbounded(schedules::start);
  }

  /// Call it on the loop.
  public List<Problem> problems() {
    return Stream.concat(heartbeats.problems().stream(), schedules.problems().stream()).toList();
  }

  /// Call it after the pipeline has got the same configuration.
  public void use(OnCallConfig config) {
    CompletableFuture.runAsync(
            () -> {
              heartbeats.use(config.heartbeats());
              calendars.use(config.schedules());
              schedules.reloaded();
            },
            loop)
        .join();
  }
}
