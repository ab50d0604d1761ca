package tocsin.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import tocsin.notify.Notification;

final class EventSpacingTest {
  private static final Notification FIRING = Fixtures.notification(Fixtures.firing("a"));
  private static final Notification RESOLVED = Fixtures.notification(Fixtures.resolved("a"));

  private Instant now = Fixtures.NOW;
  private final EventSpacing spacing = new EventSpacing(() -> now);

  @Test
  void onlyAChangeOfStatusWaitsAndOnlyForTheRestOfTheGap() {
    assertThat(spacing.remaining(FIRING)).isZero();
    spacing.accepted(FIRING);
    now = now.plusMillis(500);
    assertThat(spacing.remaining(FIRING)).isZero();
    assertThat(spacing.remaining(RESOLVED)).isEqualTo(Duration.ofMillis(1_500));
    spacing.accepted(RESOLVED);
    assertThat(spacing.remaining(FIRING)).isEqualTo(EventSpacing.GAP);
    now = now.plus(EventSpacing.GAP);
    assertThat(spacing.remaining(FIRING)).isZero();
  }
}
