package tocsin.server.events;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// The event recorder's counters, under Alertmanager's names.
record EventMetrics(Counter recorded, Counter bytes, Counter dropped, Counter outputDrops) {
  static EventMetrics register(PrometheusRegistry registry) {
    return new EventMetrics(
        counter(
            registry,
            "events_recorded_total",
            "Events written to an output, by result.",
            "event_type",
            "output",
            "result"),
        counter(
            registry,
            "event_recorder_bytes_written_total",
            "Bytes of events written to an output.",
            "event_type",
            "output"),
        counter(
            registry,
            "events_dropped_total",
            "Events dropped because the recorder's queue was full.",
            "event_type"),
        counter(
            registry,
            "event_output_drops_total",
            "Events dropped because an output's queue was full.",
            "output"));
  }

  private static Counter counter(
      PrometheusRegistry registry, String name, String help, String... labels) {
    return Counter.builder()
        .name("alertmanager_" + name)
        .help(help)
        .labelNames(labels)
        .register(registry);
  }
}
