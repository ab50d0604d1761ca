package tocsin.server.api.prometheus;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// The process information for the status endpoints.
///
/// @param version the emulated Prometheus version, by which Grafana enables features
/// @param flags values by flag name, without dashes
/// @param config the rule engine's configuration as YAML
/// @param retention the sample retention
/// @param gauges looks up a metric's value by name
public record ProcessView(
    String version,
    Instant started,
    SequencedMap<String, String> flags,
    Supplier<String> config,
    Supplier<Duration> retention,
    Function<String, OptionalDouble> gauges) {
  double gauge(String name) {
    return gauges.apply(name).orElse(0);
  }
}
