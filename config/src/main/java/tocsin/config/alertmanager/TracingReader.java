package tocsin.config.alertmanager;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.http.Secret;
import tocsin.http.Tls;
import tocsin.http.TlsReader;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;

/// Reads `tracing`.
final class TracingReader {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private TracingReader() {}

  static Optional<TracingSettings> read(Fields fields) {
    String client = fields.text("client_type", "grpc");
    if (!client.equals("grpc") && !client.equals("http")) {
      fields.problem(
          "client_type",
          "expected tracing client type to be to be http or grpc, but got " + client);
    }
    String endpoint = fields.text("endpoint", "");
    if (endpoint.isEmpty()) {
      fields.problem("endpoint", "tracing endpoint must be set");
    }
    String compression = fields.text("compression", "");
    if (!compression.isEmpty() && !compression.equals("gzip")) {
      fields.problem(
          "compression",
          "invalid compression type " + compression + " provided, valid options: gzip");
    }
    double fraction =
        fields.parsed("sampling_fraction", Double::valueOf).filter(value -> value > 0).orElse(0.0);
    boolean insecure = fields.bool("insecure").orElse(false);
    Duration timeout = fields.duration("timeout").filter(Duration::isPositive).orElse(TIMEOUT);
    Optional<TracingSettings> settings =
        TelemetryFields.read(
            fields,
            List.of("tls_config", "headers"),
            rest ->
                new TracingSettings(
                    collector(endpoint, insecure),
                    client.equals("grpc"),
                    Math.min(1, fraction),
                    new TlsReader(Path::of).read(rest, "tls_config", Tls.DEFAULT),
                    rest.fields("headers").map(TracingReader::headers).orElse(Map.of()),
                    !compression.isEmpty(),
                    timeout));
    fields.done("tracing");
    return settings;
  }

  private static URI collector(String endpoint, boolean insecure) {
    String address = endpoint.replaceFirst("^dns:///", "");
    if (address.contains("/")) {
      throw new IllegalArgumentException(
          "tracing endpoint must be host:port, without a scheme or a path");
    }
    return WebUrl.http((insecure ? "http://" : "https://") + address);
  }

  private static Map<String, Secret> headers(Fields names) {
    var headers = new HashMap<String, Secret>();
    for (String name : names.keys()) {
      names
          .fields(name)
          .flatMap(TracingReader::firstValue)
          .ifPresent(value -> headers.put(name, value));
    }
    return headers;
  }

  private static Optional<Secret> firstValue(Fields header) {
    if (!header.texts("files").isEmpty()) {
      header.problem("files", "header files are not supported for tracing configuration");
    }
    Optional<Secret> value =
        Stream.concat(header.texts("values").stream(), header.texts("secrets").stream())
            .findFirst()
            .map(Secret::of);
    header.done("a tracing header");
    return value;
  }
}
