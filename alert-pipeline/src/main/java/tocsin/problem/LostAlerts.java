package tocsin.problem;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import tocsin.alert.Severity;
import tocsin.labels.Labels;

/// The most urgent alerts that a limit has refused in the last ten minutes, each with another name
/// or severity. Thread-safe.
public final class LostAlerts {
  private static final Duration RECENT = Duration.ofMinutes(10);
  private static final int MAX_LOST = 10;

  private static final Comparator<Lost> URGENT_FIRST =
      Comparator.comparing(
          each -> Severity.of(each.alert()),
          Comparator.comparing((Severity level) -> !level.isUrgent())
              .thenComparing(Comparator.naturalOrder()));

  private final AtomicReference<List<Lost>> lost = new AtomicReference<>(List.of());

  /// One refusal.
  ///
  /// @param cause which limit refused the alert
  public record Lost(Labels alert, String cause, Instant at) {
    private boolean isLike(Labels other) {
      return alert.get(Labels.ALERT_NAME).equals(other.get(Labels.ALERT_NAME))
          && Severity.of(alert) == Severity.of(other);
    }
  }

  public void add(Labels alert, String cause, Instant now) {
    lost.updateAndGet(before ->
        Stream.concat(
                Stream.of(new Lost(alert, cause, now)),
                recent(before, now).filter(each -> !each.isLike(alert)))
            .sorted(URGENT_FIRST)
            .limit(MAX_LOST)
            .toList());
  }

  public Stream<Lost> recent(Instant now) {
    return recent(lost.get(), now);
  }

  private static Stream<Lost> recent(List<Lost> all, Instant now) {
    return all.stream().filter(each -> each.at().plus(RECENT).isAfter(now));
  }
}
