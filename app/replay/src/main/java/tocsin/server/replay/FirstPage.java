package tocsin.server.replay;

import java.time.Instant;
import tocsin.alert.Places;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;

/// The first notification to one receiver about one period in which an alert fired.
///
/// @param person whose receiver it is, or empty
public record FirstPage(
    Labels labels,
    String receiver,
    String person,
    Instant at,
    Instant start,
    Instant end,
    boolean acknowledged) {
  public String name() {
    return DeliveryStatus.name(labels);
  }

  /// The alert's name, and the thing that it is about.
  String title() {
    return (name() + " " + Places.of(labels)).strip();
  }

  /// What came before a range is only simulated to prepare it, so its time means nothing.
  FirstPage notBefore(Instant from) {
    return at.isBefore(from)
        ? new FirstPage(labels, receiver, person, from, start, end, acknowledged)
        : this;
  }

  boolean overlaps(FirstPage other) {
    return !start.isAfter(other.end) && !other.start.isAfter(end);
  }
}
