package tocsin.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static tocsin.server.http.SharedRoom.PIECE;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.concurrent.RejectedExecutionException;

class BodyMemoryBudgetTest {
    private final PrometheusRegistry metrics = new PrometheusRegistry();
    private final BodyMemoryBudget budget =
            new BodyMemoryBudget(new SharedRoom(2 * PIECE), new SharedRoom(PIECE), metrics);

    @Test
    void alertsAreReadWhenOtherRequestsHaveUsedUpTheBudget() throws IOException {
        try (var samples = request("/api/v1/write");
                var alerts = request("/api/v2/alerts")) {
            read(samples, 2);
            assertThatThrownBy(() -> read(samples, 1))
                    .isInstanceOf(RejectedExecutionException.class);
            read(alerts, 1);
            assertThat(gauge("tocsin_http_body_bytes")).isEqualTo(2 * PIECE);
            assertThat(gauge("tocsin_http_shortcut_body_bytes")).isEqualTo(PIECE);
        }
        assertThat(gauge("tocsin_http_body_bytes")).isZero();
        assertThat(gauge("tocsin_http_shortcut_body_bytes")).isZero();
        assertThat(gauge("tocsin_http_unread_post_bytes")).isZero();
    }

    @Test
    void alertsAreLimitedToTheReservePlusTheSharedBudget() throws IOException {
        try (var alerts = request("/api/v2/alerts")) {
            read(alerts, 3);
            assertThatThrownBy(() -> read(alerts, 1))
                    .isInstanceOf(RejectedExecutionException.class);
        }
    }

    private static void read(HttpServletRequest request, int pieces) throws IOException {
        request.getInputStream().skipNBytes((long) pieces * PIECE);
    }

    private double gauge(String name) {
        return ((GaugeSnapshot) metrics.scrape(name::equals).get(0))
                .getDataPoints()
                .getFirst()
                .getValue();
    }

    private BodyMemoryBudget.Metered request(String path) {
        Object request =
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {HttpServletRequest.class},
                        (_, _, _) -> new EndlessBody());
        return budget.metered((HttpServletRequest) request, path);
    }

    private static final class EndlessBody extends ServletInputStream {
        @Override
        public int read() {
            return 0;
        }

        @Override
        public int read(byte[] into, int from, int length) {
            return length;
        }

        @Override
        public boolean isFinished() {
            return false;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            throw new UnsupportedOperationException();
        }
    }
}
