package tocsin.alert;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;

final class AlertPoolTest {
  private static final Labels ONE = Labels.of("alertname", "One");
  private static final Labels OTHER = Labels.of("alertname", "Other");

  private final AlertPool pool = new AlertPool();

  @Test
  void aRemovedDescriptionIsReleased() {
    pool.keep(ONE, Labels.of("summary", "a"), "");
    pool.keep(OTHER, Labels.of("summary", "b"), "");
    pool.forget(ONE.fingerprintBits());
    assertThat(pool.last(ONE.fingerprintBits())).isNull();
    assertThat(pool.last(OTHER.fingerprintBits())).isNotNull();
  }

  /// Otherwise the pool could retain a quarter of a gigabyte.
  @Test
  void alertsShareAnnotationsUnlessTheyAreVeryLong() {
    assertThat(isShared("x".repeat(1_000))).isTrue();
    assertThat(isShared("x".repeat(60_000))).isFalse();
  }

  @SuppressWarnings("ReferenceEquality") // Sharing means identity.
  private boolean isShared(String summary) {
    var first = pool.keep(ONE, Labels.of("summary", summary), "");
    var second = pool.keep(OTHER, Labels.of("summary", summary), "");
    pool.forget(ONE.fingerprintBits());
    pool.forget(OTHER.fingerprintBits());
    return first.annotations() == second.annotations();
  }
}
