package tocsin.integration;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.routing.Route;

/// Identifies the firing alerts of a message in a link or button. Any member can resolve it without
/// stored state. It grants no access.
public sealed interface AlertReference {
  /// Keeps the encoded form well below the 2,000 characters of a Slack button's value.
  int MAX_LISTED = 100;

  /// A text that needs no escaping in a URL.
  String encode();

  /// The page that acknowledges these alerts.
  default String acknowledgeUrl(String externalUrl) {
    return externalUrl + "/actions/acknowledge?alerts=" + encode();
  }

  /// The page that silences these alerts.
  default String silenceUrl(String externalUrl) {
    return externalUrl + "/actions/silence?alerts=" + encode();
  }

  /// Whether these labels are selected, given the current routing tree.
  boolean matches(Labels alert, Route routes);

  /// The start of the newest alert in the message.
  long newestStartMillis();

  /// Whether a matching alert that started at this time is one that the message reported.
  default boolean coversStart(Instant start) {
    return start.toEpochMilli() <= newestStartMillis();
  }

  /// Empty if no alert fires, or for a digest that is too large to list, because it has no group.
  static Optional<AlertReference> of(Notification notification) {
    List<Alert> firing =
        notification.alerts().stream()
            .filter(alert -> !alert.isResolved(notification.now()))
            .toList();
    if (firing.isEmpty()) {
      return Optional.empty();
    }
    long newest =
        firing.stream().mapToLong(alert -> alert.startsAt().toEpochMilli()).max().orElseThrow();
    if (firing.size() <= MAX_LISTED) {
      return Optional.of(
          new Listed(firing.stream().map(Alert::fingerprint).collect(Collectors.toSet()), newest));
    }
    return notification.groupKey().startsWith("{")
        ? Optional.of(new WholeGroup(GroupHash.of(notification), newest))
        : Optional.empty();
  }

  /// The inverse of [#encode]; empty if the text is invalid or truncated. It also reads the form
  /// that templates write: `f`, and a dot before each fingerprint.
  static Optional<AlertReference> parse(String text) {
    String[] parts = text.split("\\.", -1);
    if (text.matches("f(\\.[0-9a-f]{16}){1," + (MAX_LISTED + 2) + "}")) {
      return Optional.of(Listed.of(Stream.of(parts).skip(1).map(Fingerprint::parse).toList()));
    }
    if (text.matches("g\\.-?\\d{1,18}\\.[0-9a-f]{64}")) {
      return Optional.of(new WholeGroup(parts[2], Long.parseLong(parts[1])));
    }
    if (!text.matches("[\\w-]+\\.\\d{1,3}")
        || parts[0].length() != Math.ceilDiv(Integer.parseInt(parts[1]) * Long.SIZE, 6)) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(parts[0]));
    var alerts = new ArrayList<Fingerprint>();
    while (bytes.hasRemaining()) {
      alerts.add(new Fingerprint(bytes.getLong()));
    }
    return Optional.of(Listed.of(alerts));
  }

  /// Alerts by fingerprint, unless they have started again since the message. That time follows the
  /// fingerprints after a marker. A link in an old message may have no time.
  record Listed(Set<Fingerprint> alerts, long newestStartMillis) implements AlertReference {
    private static final long MARKER = -1;

    static Listed of(List<Fingerprint> words) {
      int count = words.size() - 2;
      return count > 0 && words.get(count).bits() == MARKER
          ? new Listed(Set.copyOf(words.subList(0, count)), words.getLast().bits())
          : new Listed(Set.copyOf(words), Long.MAX_VALUE);
    }

    @Override
    public String encode() {
      int words = alerts.size() + 2;
      ByteBuffer bytes = ByteBuffer.allocate(words * Long.BYTES);
      alerts.stream().sorted().forEach(alert -> bytes.putLong(alert.bits()));
      bytes.putLong(MARKER).putLong(newestStartMillis);
      return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array()) + "." + words;
    }

    @Override
    public boolean matches(Labels alert, Route routes) {
      return alerts.contains(alert.fingerprint());
    }
  }

  /// The alerts of a group that started no later than the newest one in the message.
  record WholeGroup(String keyHash, long newestStartMillis) implements AlertReference {
    @Override
    public String encode() {
      return "g." + newestStartMillis + "." + keyHash;
    }

    @Override
    public boolean matches(Labels alert, Route routes) {
      return routes.match(alert).stream()
          .flatMap(route -> route.possibleKeys(alert).stream())
          .map(Sha256::hex)
          .anyMatch(keyHash::equals);
    }
  }
}
