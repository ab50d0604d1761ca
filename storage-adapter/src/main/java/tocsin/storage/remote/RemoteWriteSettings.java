package tocsin.storage.remote;

import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;
import tocsin.labels.Labels;

/// Remote-write settings.
///
/// @param name used in metrics and logs
/// @param target the endpoint, such as `http://prometheus:9090/api/v1/write`
/// @param external the current external labels; a sample's own labels take precedence
/// @param timeout for each request
/// @param samplesPerMessage the maximum in one request
/// @param maxPending the queue's capacity in samples; when it is full, new samples are rejected and
///   older ones kept
public record RemoteWriteSettings(
    String name,
    URI target,
    Supplier<Labels> external,
    Duration timeout,
    int samplesPerMessage,
    int minShards,
    int maxShards,
    int maxPending) {
  /// Prometheus's defaults, with a queue of a million samples: about 40 MB of memory and disk.
  public static RemoteWriteSettings of(String name, URI target) {
    return new RemoteWriteSettings(
        name, target, () -> Labels.EMPTY, Duration.ofSeconds(30), 2000, 1, 50, 1_000_000);
  }

  /// Validates the settings.
  public RemoteWriteSettings {
    if (minShards < 1 || maxShards < minShards || samplesPerMessage < 1) {
      throw new IllegalArgumentException(
          "shards from "
              + minShards
              + " to "
              + maxShards
              + " with messages of "
              + samplesPerMessage);
    }
  }
}
