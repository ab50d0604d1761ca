package tocsin.server.shadow;

import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import tocsin.labels.Labels;

/// A summary of one notification, whose size does not grow with the group.
///
/// @param digest identifies the firing alerts, except those that Alertmanager sent by mistake; 0 if
///   there are none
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
  /// Ends the stored diagnosis of a copy that has no news for the receiver. Do not change it.
  static final String NOTHING_NEW = "Tocsin had no new or resolved alert to send";

  private static final int MAX_TEXT = 500;

  static Observation of(
      boolean fromAlertmanager,
      Instant at,
      GroupNotification sent,
      List<Labels> compared,
      String diagnosis) {
    var digest = Hashing.murmur3_128().newHasher();
    compared.stream().mapToLong(Labels::fingerprintBits).sorted().forEach(digest::putLong);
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

  /// Whether this only repeats firing alerts that the same system has sent before.
  boolean repeats(Observation before) {
    return fromAlertmanager == before.fromAlertmanager
        && digest != 0
        && digest == before.digest
        && firing == before.firing
        && resolved == 0;
  }

  /// Whether the diagnosis names something that the user can correct.
  boolean hasCause() {
    return !diagnosis.isEmpty() && !diagnosis.equals(NOTHING_NEW) && Difference.of(this).isEmpty();
  }

  private int total() {
    return firing + resolved + truncated;
  }
}
