package tocsin.config.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.alert.EventLabels;
import tocsin.events.EventSender;
import tocsin.http.HttpConfigReader;
import tocsin.labels.Labels;
import tocsin.oncall.Token;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;

/// Reads `event_senders`.
final class EventSendersReader {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofDays(7);
  private static final Duration MAX_TIMEOUT = Duration.ofDays(366);
  private static final int MAX_NAME = 100;

  private EventSendersReader() {}

  static List<EventSender> read(Fields top, Path folder) {
    var http = new HttpConfigReader(folder);
    var senders = new ArrayList<EventSender>();
    OnCallReader.named(
        top,
        "event_senders",
        "",
        MAX_NAME,
        (name, fields) -> sender(name, fields, http, senders).map(senders::add));
    return List.copyOf(senders);
  }

  private static Optional<EventSender> sender(
      String name, Fields fields, HttpConfigReader http, List<EventSender> earlier) {
    Optional<Token> key = SecretToken.read(http, fields, "routing_key");
    if (key.isEmpty()) {
      fields.problem(
          "routing_key",
          new Diagnostic(
              "is required, or routing_key_file", "create one with: openssl rand -hex 16"));
    }
    earlier.stream()
        .filter(other -> key.equals(Optional.of(other.key())))
        .forEach(other -> fields.problem("routing_key", "is also the key of " + other.name()));
    Duration timeout = fields.duration("timeout").orElse(DEFAULT_TIMEOUT);
    if (timeout.toSeconds() < 1 || timeout.compareTo(MAX_TIMEOUT) > 0) {
      fields.problem("timeout", "expected 1s to 366d");
    }
    Labels labels =
        OnCallReader.labels(
            fields, Set.of(EventLabels.SENDER, EventLabels.DEDUP_KEY), Optional.empty());
    fields.done("an event sender");
    return key.map(found -> new EventSender(name, found, labels, timeout));
  }
}
