package tocsin.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import tocsin.memory.MemoryBudget;

class BodyMemoryBudgetTest {
  private static final int PIECE = 2 * BodyMemoryBudget.FREE_BYTES;

  private final PrometheusRegistry metrics = new PrometheusRegistry();
  private final BodyMemoryBudget budget =
      new BodyMemoryBudget(new MemoryBudget(20 * PIECE, Map.of()), metrics);

  @Test
  void alertsAreReadWhenOtherRequestsHaveUsedUpTheBudget() throws IOException {
    try (var samples = budget.account();
        var alerts = budget.priorityAccount()) {
      read(samples, 2);
      assertThatThrownBy(() -> read(samples, 1)).isInstanceOf(RejectedExecutionException.class);
      read(alerts, 1);
      assertThat(gauge("tocsin_http_body_bytes")).isGreaterThanOrEqualTo(2 * PIECE);
      assertThat(gauge("tocsin_http_alert_body_bytes")).isEqualTo(PIECE);
    }
    assertThat(gauge("tocsin_http_body_bytes")).isZero();
    assertThat(gauge("tocsin_http_alert_body_bytes")).isZero();
    assertThat(gauge("tocsin_http_unread_post_bytes")).isZero();
  }

  @Test
  void alertsHaveALimitToo() throws IOException {
    try (var alerts = budget.priorityAccount()) {
      read(alerts, 1);
      assertThatThrownBy(() -> read(alerts, 1)).isInstanceOf(RejectedExecutionException.class);
    }
  }

  private static void read(BodyMemoryBudget.Account account, int pieces) throws IOException {
    account
        .metered(new ByteArrayInputStream(new byte[pieces * PIECE]))
        .skipNBytes((long) pieces * PIECE);
  }

  private double gauge(String name) {
    return ((GaugeSnapshot) metrics.scrape(name::equals).get(0))
        .getDataPoints()
        .getFirst()
        .getValue();
  }
}
