package tocsin.server.member.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.testkit.SimLoop;

final class RuleAlertQueueTest {
  private final SimLoop loop = new SimLoop();
  private final List<Alert> stored = new ArrayList<>();
  private final List<Alert> missed = new ArrayList<>();
  private final List<CompletableFuture<Void>> writes = new ArrayList<>();
  private final RuleAlertQueue queue =
      new RuleAlertQueue(
          loop,
          batch -> {
            stored.addAll(batch);
            writes.add(new CompletableFuture<>());
            return writes.getLast();
          },
          incidents -> {
            stored.addAll(incidents);
            missed.addAll(incidents);
            return new CompletableFuture<>();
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

  private static Alert incident(Alert of, int start, int end) {
    Instant now = of.updatedAt();
    return new Alert(
        of.labels(), Labels.EMPTY, now.plusSeconds(start), now.plusSeconds(end), now, "", false);
  }

  @Test
  void theIncidentsOfOneAlertStayInOrder() {
    List<Alert> flood = alerts("Flood", 1_000);
    Alert last = flood.getLast();
    Alert resolved = incident(last, -90, -80);
    List<Alert> incidents = List.of(incident(last, -70, -60), incident(last, -50, -40));
    Alert resolvedAgain = incident(last, -30, -20);
    Alert firing = incident(last, -10, 60);
    queue.add(flood);
    queue.add(List.of(resolved));
    queue.addMissed(incidents);
    queue.add(List.of(resolvedAgain));
    queue.add(List.of(firing));
    queue.add(List.of(firing));
    loop.advance(RuleAlertQueue.BATCH_TIMEOUT.multipliedBy(20));
    assertThat(missed).isEqualTo(incidents);
    assertThat(stored)
        .filteredOn(alert -> alert.labels().equals(last.labels()))
        .containsExactly(resolved, incidents.get(0), incidents.get(1), resolvedAgain, firing);
  }

  @Test
  void tooManyIncidentsGoToThePipelineAtOnce() {
    List<Alert> flood = alerts("Flood", 1_000);
    List<Alert> incidents =
        IntStream.range(-RuleAlertQueue.MAX_FURTHER_INCIDENTS - 1, 0)
            .mapToObj(start -> incident(flood.getLast(), start, start))
            .toList();
    queue.add(flood);
    queue.addMissed(incidents);
    assertThat(missed).hasSize(RuleAlertQueue.MAX_FURTHER_INCIDENTS);
    loop.advance(RuleAlertQueue.BATCH_TIMEOUT.multipliedBy(20));
    assertThat(missed).isEqualTo(incidents);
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
