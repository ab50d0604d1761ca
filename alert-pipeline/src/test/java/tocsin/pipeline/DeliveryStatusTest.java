package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;

class DeliveryStatusTest {
    @Test
    void aVerdictNamesEachReceiverOnce() {
        List<DeliveryStatus> statuses =
                List.of(
                        DeliveryStatus.sent("team", Instant.EPOCH),
                        DeliveryStatus.sent("team", Instant.EPOCH.plusSeconds(1)),
                        DeliveryStatus.sent("pager", Instant.EPOCH));

        assertThat(DeliveryStatus.verdict(statuses))
                .isEqualTo(
                        "Sent to team at 1970-01-01T00:00:01Z; sent to pager at"
                                + " 1970-01-01T00:00:00Z");
    }
}
