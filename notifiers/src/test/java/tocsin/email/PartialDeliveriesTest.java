package tocsin.email;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

final class PartialDeliveriesTest {
    @Test
    void deferredRecipientsAreRetriedForFifteenMinutes() {
        var now = new AtomicReference<>(Instant.EPOCH);
        var partial = new PartialDeliveries(now::get);
        assertThat(partial.defer("key", Set.of("a@x.test"))).isTrue();
        assertThat(partial.delivered("key")).containsExactly("a@x.test");
        assertThat(partial.delivered("other")).isEmpty();
        now.set(Instant.EPOCH.plus(Duration.ofMinutes(15)));
        assertThat(partial.defer("key", Set.of("a@x.test"))).isFalse();
    }
}
