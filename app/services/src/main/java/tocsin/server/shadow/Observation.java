package tocsin.server.shadow;

import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.Comparator;
import tocsin.labels.Labels;

/// A summary of one notification, whose size does not grow with the group.
///
/// @param digest identifies the set of firing alerts; 0 if all are resolved
/// @param example the labels of one alert
/// @param diagnosis what kept the other system from sending the same at that time; may be empty
public record Observation(
    boolean fromAlertmanager,
    Instant at,
    String receiver,
    String groupKey,
    int firing,
    int resolved,
    int truncated,
    long digest,
    String example,
    String diagnosis) {
  private static final int MAX_TEXT = 500;

  static Observation of(
      boolean fromAlertmanager, Instant at, GroupNotification sent, String diagnosis) {
    var digest = Hashing.murmur3_128().newHasher();
    sent.firing().stream().mapToLong(Labels::fingerprintBits).sorted().forEach(digest::putLong);
    return new Observation(
        fromAlertmanager,
        at,
        shortened(sent.receiver()),
        shortened(sent.groupKey()),
        sent.firing().size(),
        sent.resolved().size(),
        sent.truncated(),
        digest.hash().asLong(),
        shortened(
            sent.subject().stream().min(Comparator.naturalOrder()).orElse(Labels.EMPTY).toString()),
        shortened(diagnosis));
  }

  /// The suffix keeps long group keys distinct.
  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= MAX_TEXT
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT))
            + "…"
            + Integer.toHexString(text.hashCode());
  }

  /// Whether both list the same firing alerts. Only the count of a truncated list can be compared.
  boolean isEquivalent(Observation other) {
    return (truncated > 0 || other.truncated > 0)
        ? total() == other.total()
        : digest == other.digest;
  }

  private int total() {
    return firing + resolved + truncated;
  }
}
