package tocsin.history;

import java.time.Instant;
import java.util.Optional;
import tocsin.labels.Labels;

/// One period in which an alert fired. It has no length if the alert arrived already resolved.
///
/// @param startsAt the start that the sender gave
/// @param endedAt when its resolution arrived, or when it expired; empty while it fires
/// @param fromRule whether Tocsin raised it. True for events of 0.1.0, which do not say
/// @param acknowledgedAt the first acknowledgement
public record Occurrence(
    Labels labels,
    Instant startsAt,
    Instant receivedAt,
    Optional<Instant> endedAt,
    boolean expired,
    boolean fromRule,
    Optional<Instant> acknowledgedAt) {
  /// The value of `alertname`.
  public String name() {
    return labels.get(Labels.ALERT_NAME);
  }

  /// Whether the alert was seen firing.
  public boolean hasFired() {
    return endedAt.map(receivedAt::isBefore).orElse(true);
  }

  /// An estimate of its size on the heap.
  public long heapBytes() {
    long bytes = 300;
    for (int i = 0; i < labels.size(); i++) {
      bytes += 96L + labels.name(i).length() + labels.value(i).length();
    }
    return bytes;
  }

  /// Returns a copy that has ended.
  public Occurrence ended(Instant at, boolean byExpiry) {
    return new Occurrence(
        labels, startsAt, receivedAt, Optional.of(at), byExpiry, fromRule, acknowledgedAt);
  }

  Occurrence acknowledged(Instant at) {
    return new Occurrence(
        labels,
        startsAt,
        receivedAt,
        endedAt,
        expired,
        fromRule,
        Optional.of(acknowledgedAt.orElse(at)));
  }
}
