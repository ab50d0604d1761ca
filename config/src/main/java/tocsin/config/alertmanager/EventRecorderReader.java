package tocsin.config.alertmanager;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tocsin.config.alertmanager.EventOutput.Named;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSettings;
import tocsin.http.Tls;
import tocsin.http.TlsReader;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Reads `event_recorder`.
final class EventRecorderReader {
  private static final String BATCH = "event_recorder webhook output batch settings ";
  private static final List<String> BATCH_SIZES = List.of("batch_max_events", "batch_max_bytes");

  private final Path folder;

  EventRecorderReader(Path folder) {
    this.folder = folder;
  }

  List<Named> read(Fields recorder) {
    var outputs = new ArrayList<Named>();
    outputs.addAll(each(recorder, "file", this::file));
    outputs.addAll(each(recorder, "webhook", this::webhook));
    outputs.addAll(each(recorder, "kafka", this::kafka));
    outputs.addAll(each(recorder, "stdout", _ -> Optional.of(new EventOutput.Stdout())));
    recorder.done("event_recorder");
    return outputs;
  }

  private static List<Named> each(
      Fields recorder, String kind, Function<Fields, Optional<EventOutput>> reader) {
    var outputs = new ArrayList<Named>();
    var names = new HashSet<String>();
    for (YamlNode item : recorder.items(kind + "_outputs")) {
      Fields output = Fields.of(item, recorder.problems());
      String name = output.text("name", "");
      if (!name.isEmpty() && !names.add(name)) {
        output.problem("name", "another " + kind + " output has the name \"" + name + "\"");
      }
      reader
          .apply(output)
          .map(found -> new Named(name.isEmpty() ? found.name() : kind + ":" + name, found))
          .ifPresent(outputs::add);
      output.done("event_recorder " + kind + " output");
    }
    return outputs;
  }

  private Optional<EventOutput> file(Fields output) {
    if (output.text("path", "").isEmpty()) {
      output.problem("path", "event_recorder file output requires a path");
    }
    return output.parsed("path", path -> new EventOutput.File(folder.resolve(path)));
  }

  private Optional<EventOutput> webhook(Fields output) {
    String url = output.text("url", "");
    if (url.isEmpty()) {
      output.problem("url", "event_recorder webhook output requires a url");
    } else if (!isAbsolute(url)) {
      output.problem("url", "event_recorder webhook output requires an absolute http(s) url");
    }
    Duration timeout = positive(output, "timeout", Duration.ofSeconds(10));
    int workers = positive(output, "workers", 4);
    int attempts = positive(output, "max_retries", 3);
    Duration backoff = positive(output, "retry_backoff", Duration.ofMillis(500));
    Optional<EventOutput.Batch> batch = batch(output);
    return TelemetryFields.read(
        output,
        List.of("http_config"),
        rest ->
            new EventOutput.Webhook(
                WebUrl.http(url),
                new HttpConfigReader(folder).read(rest, "http_config", HttpSettings.DEFAULT),
                timeout,
                workers,
                attempts,
                backoff,
                batch));
  }

  private static Optional<EventOutput.Batch> batch(Fields output) {
    Duration interval = positive(output, "batch_flush_interval", Duration.ofMillis(100));
    boolean batch = output.bool("batch").orElse(false);
    for (String size : BATCH_SIZES) {
      if (output.integer(size).filter(value -> value < 0).isPresent()) {
        output.problem(size, BATCH + "cannot be negative");
      }
      if (!batch && output.has(size)) {
        output.problem(size, BATCH + "require batch: true");
      }
    }
    return batch
        ? Optional.of(
            new EventOutput.Batch(
                positive(output, "batch_max_events", 100),
                positive(output, "batch_max_bytes", 1 << 20),
                interval))
        : Optional.empty();
  }

  /// Accepts the `<secret>` of a printed configuration.
  private static boolean isAbsolute(String url) {
    try {
      return url.equals("<secret>")
          || (url.matches("https?://.*") && WebUrl.host(WebUrl.parse(url)).isPresent());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private Optional<EventOutput> kafka(Fields output) {
    if (output.texts("brokers").isEmpty()) {
      output.problem("brokers", "event_recorder kafka: brokers are required");
    }
    if (output.text("topic", "").isEmpty()) {
      output.problem("topic", "event_recorder kafka: a topic is required");
    }
    String clientId = output.text("client_id", "alertmanager");
    oneOf(output, "format", List.of("json", "protobuf"));
    oneOf(output, "acks", List.of("none", "leader", "all"));
    oneOf(output, "compression", List.of("", "none", "gzip", "snappy", "lz4", "zstd"));
    int bufferSize = positive(output, "buffer_size", 1024);
    return TelemetryFields.read(
        output,
        List.of("tls_config"),
        rest ->
            new EventOutput.Kafka(
                rest.texts("brokers"),
                rest.text("topic", ""),
                clientId,
                rest.text("format", "json").equals("protobuf"),
                rest.text("acks", "leader"),
                rest.text("compression", "none"),
                bufferSize,
                rest.node("tls_config")
                    .map(_ ->
                        new TlsReader(folder::resolve).read(rest, "tls_config", Tls.DEFAULT))));
  }

  private static void oneOf(Fields output, String key, List<String> words) {
    output
        .text(key)
        .filter(word -> !words.contains(word))
        .ifPresent(word ->
            output.problem(
                key,
                "event_recorder kafka: unknown %s \"%s\", expected one of %s"
                    .formatted(key, word, String.join(", ", words))));
  }

  private static int positive(Fields output, String key, int otherwise) {
    return output
        .integer(key)
        .filter(value -> value > 0)
        .map(value -> Math.clamp(value, 1, Integer.MAX_VALUE))
        .orElse(otherwise);
  }

  private static Duration positive(Fields output, String key, Duration otherwise) {
    return output.duration(key).filter(Duration::isPositive).orElse(otherwise);
  }
}
