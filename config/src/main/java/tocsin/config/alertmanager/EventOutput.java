package tocsin.config.alertmanager;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tocsin.http.HttpSettings;
import tocsin.http.Tls;
import tocsin.net.WebUrl;

/// An output of the `event_recorder` section.
public sealed interface EventOutput {
  /// The name in metrics and logs, unless one is configured. It contains no secret.
  String name();

  /// An output with its name in metrics and logs.
  record Named(String name, EventOutput output) {}

  /// Appends JSON lines to a file.
  record File(Path path) implements EventOutput {
    @Override
    public String name() {
      return "file:" + path;
    }
  }

  /// Writes JSON lines to standard output.
  record Stdout() implements EventOutput {
    @Override
    public String name() {
      return "stdout";
    }
  }

  /// Posts JSON.
  ///
  /// @param attempts for each request, including the first
  /// @param batch empty to post each event by itself
  record Webhook(
      URI url,
      HttpSettings http,
      Duration timeout,
      int workers,
      int attempts,
      Duration backoff,
      Optional<Batch> batch)
      implements EventOutput {
    @Override
    public String name() {
      return "webhook:" + url.getScheme() + "://" + WebUrl.withoutLogin(url).getRawAuthority();
    }
  }

  /// Produces records to a Kafka topic.
  ///
  /// @param acks `none`, `leader` or `all`
  record Kafka(
      List<String> brokers,
      String topic,
      String clientId,
      boolean protobuf,
      String acks,
      String compression,
      int bufferSize,
      Optional<Tls> tls)
      implements EventOutput {
    @Override
    public String name() {
      return "kafka:" + String.join(",", new TreeSet<>(brokers)) + "/" + topic;
    }
  }

  /// The limits of a batch of events.
  ///
  /// @param flushInterval how long the first event waits for others
  record Batch(int maxEvents, int maxBytes, Duration flushInterval) {}
}
