package tocsin.http;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;

/// Networks with a fixed clock and environment.
public final class TestNetworks {
  public static final Instant NOW = Instant.parse("2026-08-16T10:00:30Z");
  public static final Network NETWORK =
      network(Destinations.DEFAULT, Map.of("AWS_EC2_METADATA_DISABLED", "true"));

  private TestNetworks() {}

  public static Network network(Destinations destinations, Map<String, String> environment) {
    return network(destinations, environment, Duration.ofSeconds(10));
  }

  /// A network whose initial request timeout is `whole`.
  public static Network network(
      Destinations destinations, Map<String, String> environment, Duration whole) {
    return new Network(
        new Network.Rules(
            destinations,
            new Network.Limits(Duration.ofSeconds(5), whole, 1 << 20),
            "Alertmanager/0.34.0",
            environment,
            InstantSource.fixed(NOW)));
  }
}
