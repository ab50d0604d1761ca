package tocsin.config.alertmanager;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import tocsin.http.Secret;
import tocsin.http.Tls;

/// The `tracing` section.
///
/// @param collector the scheme, host and port of the OTLP endpoint
/// @param grpc whether to use gRPC instead of HTTP
/// @param samplingFraction the share of traces to sample when the client has not decided
public record TracingSettings(
    URI collector,
    boolean grpc,
    double samplingFraction,
    Tls tls,
    Map<String, Secret> headers,
    boolean gzip,
    Duration timeout) {
  /// Copies the headers.
  public TracingSettings {
    headers = Map.copyOf(headers);
  }
}
