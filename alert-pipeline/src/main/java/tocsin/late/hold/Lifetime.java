package tocsin.late.hold;

import java.time.Instant;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

/// When an alert fired. The end is exclusive.
public record Lifetime(Labels labels, Instant start, Instant end) {
  public static Lifetime of(Alert alert) {
    return new Lifetime(alert.labels(), alert.startsAt(), alert.endsAt());
  }

  public Period time() {
    return new Period(start, end);
  }
}
