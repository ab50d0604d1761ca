package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.testkit.SimLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

final class RuleAlertQueueTest {
    private final SimLoop loop = new SimLoop();
    private final List<Alert> stored = new ArrayList<>();
    private final List<CompletableFuture<Void>> writes = new ArrayList<>();
    private final RuleAlertQueue queue =
            new RuleAlertQueue(
                    loop,
                    batch -> {
                        stored.addAll(batch);
                        writes.add(new CompletableFuture<>());
                        return writes.getLast();
                    });

    private List<Alert> alerts(String name, int count) {
        Instant now = loop.now();
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new Alert(
                                Labels.of("alertname", name, "id", "i" + i),
                                Labels.EMPTY,
                                now,
                                now.plusSeconds(60),
                                now,
                                "",
                                false))
                .toList();
    }

    @Test
    void aSmallResultDoesNotWait() {
        queue.add(alerts("Flood", 1_000));
        queue.add(alerts("DiskFull", 3));
        assertThat(stored).hasSize(RuleAlertQueue.BATCH + 3);
    }

    @Test
    void aLargerResultSharesTheNextBatchAfterAPause() {
        queue.add(alerts("Flood", 10_000));
        queue.add(alerts("DiskFull", 100));
        Duration write = Duration.ofMillis(100);
        loop.advance(write);
        writes.getFirst().complete(null);
        loop.settle();
        assertThat(stored).hasSize(RuleAlertQueue.BATCH);
        loop.advance(write.multipliedBy(RuleAlertQueue.PAUSE_FACTOR));
        assertThat(stored)
                .hasSize(2 * RuleAlertQueue.BATCH)
                .extracting(Alert::name)
                .contains("DiskFull");
    }

    @Test
    void theNewestVersionOfEveryAlertIsStoredDespiteAStuckDisk() {
        List<Alert> firing = alerts("Flood", 1_000);
        Alert resolved = firing.getLast().endingAt(loop.now());
        queue.add(firing);
        queue.add(List.of(resolved));
        loop.advance(RuleAlertQueue.BATCH_TIMEOUT.multipliedBy(10));
        assertThat(stored).hasSize(1_000).endsWith(resolved);
    }
}
