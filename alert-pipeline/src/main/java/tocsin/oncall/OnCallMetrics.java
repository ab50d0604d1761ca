package tocsin.oncall;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.InstantSource;
import java.util.List;

/// The metrics of schedules, calendars and heartbeats. Without any, they have no series.
/// Thread-safe.
public final class OnCallMetrics {
  private final Counter fetches;
  private volatile List<Heartbeats.Status> heartbeats = List.of();

  public OnCallMetrics(PrometheusRegistry registry, Rosters rosters, InstantSource clock) {
    GaugeWithCallback.builder()
        .name("tocsin_schedule_people_on_call")
        .help("People who are on call; at 0, the schedule's fallback is notified.")
        .labelNames("schedule")
        .callback(gauge ->
            rosters
                .all()
                .forEach(roster ->
                    gauge.call(roster.at(clock.instant()).size(), roster.schedule().name())))
        .register(registry);
    GaugeWithCallback.builder()
        .name("tocsin_heartbeat_due_timestamp_seconds")
        .help("When a heartbeat is due: its last ping plus its timeout.")
        .labelNames("heartbeat")
        .callback(gauge ->
            heartbeats.forEach(status ->
                gauge.call(status.dueAt().toEpochMilli() / 1e3, status.heartbeat().name())))
        .register(registry);
    fetches =
        Counter.builder()
            .name("tocsin_schedule_calendar_fetches_total")
            .help("Calendars that this member has fetched, by result.")
            .labelNames("schedule", "result")
            .register(registry);
  }

  void checked(List<Heartbeats.Status> all) {
    heartbeats = List.copyOf(all);
  }

  void fetched(String schedule, boolean succeeded) {
    fetches.labelValues(schedule, "success").inc(succeeded ? 1 : 0);
    fetches.labelValues(schedule, "failure").inc(succeeded ? 0 : 1);
  }

  void calendarRemoved(String schedule) {
    fetches.remove(schedule, "success");
    fetches.remove(schedule, "failure");
  }
}
