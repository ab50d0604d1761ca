package tocsin.events;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tocsin.alert.EventLabels;
import tocsin.labels.Labels;

/// What a sender's events are about. It depends only on what the sender says, so it outlasts an
/// edit of the sender's `labels`.
///
/// @param hash of the `dedup_key`, or of the labels that a webhook has for the alert
public record EventKey(String sender, long hash) {
  static EventKey of(String sender, Labels sent) {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    sent.forEachLabel((name, value) ->
        hasher
            .putInt(name.length())
            .putString(name, StandardCharsets.UTF_8)
            .putInt(value.length())
            .putString(value, StandardCharsets.UTF_8));
    return new EventKey(sender, hasher.hash().asLong());
  }

  static EventKey of(String sender, String dedupKey) {
    return of(sender, Labels.of(EventLabels.DEDUP_KEY, dedupKey));
  }

  /// The key that an alert in PagerDuty's format has in its labels.
  static Optional<EventKey> in(Labels alert) {
    return alert.find(EventLabels.DEDUP_KEY).map(key -> of(alert.get(EventLabels.SENDER), key));
  }
}
