package tocsin.server.member.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.rules.AlertChanges;
import tocsin.testkit.SimLoop;

final class RuleAlertQueueTest {
  private final SimLoop loop = new SimLoop();
  private final List<Alert> stored = new ArrayList<>();
  private final List<Alert> missed = new ArrayList<>();
  private final List<CompletableFuture<Void>> writes = new ArrayList<>();
  private final RuleAlertQueue queue = new RuleAlertQueue(loop, this::store);

  private CompletableFuture<?> store(RuleAlertQueue.Kind kind, List<Alert> batch) {
    stored.addAll(batch);
    if (kind == RuleAlertQueue.Kind.MISSED) {
      missed.addAll(batch);
      return new CompletableFuture<>();
    }
    writes.add(new CompletableFuture<>());
    return writes.getLast();
  }

  private void add(List<Alert> alerts) {
    queue.add(AlertChanges.ofCurrent(alerts), new EndOrder(Set.of(), _ -> Optional.empty()));
  }

  private void addMissed(List<Alert> incidents) {
    List<Alert> none = List.of();
    add(new AlertChanges(none, none, none, none, incidents, none, none), _ -> Optional.empty());
  }

  private void addEnds(List<Alert> ends, Function<Labels, Optional<Labels>> inhibitorOf) {
    List<Alert> none = List.of();
    add(new AlertChanges(none, none, none, ends, none, none, none), inhibitorOf);
  }

  private void add(AlertChanges changes, Function<Labels, Optional<Labels>> inhibitorOf) {
    queue.add(changes, new EndOrder(changes.ending(), inhibitorOf));
  }

  /// Ends a site and its hosts, of which most have to wait. Returns the site's resolution.
  private Alert endSiteAndHosts() {
    Alert site = incident(alerts("SiteDown", 1).getFirst(), -60, 0);
    var ends = new ArrayList<>(List.of(site));
    alerts("HostDown", 1_000).forEach(host -> ends.add(incident(host, -60, 0)));
    addEnds(ends, alert -> Optional.of(site.labels()).filter(by -> !by.equals(alert)));
    return site;
  }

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
    add(flood);
    add(List.of(resolved));
    addMissed(incidents);
    add(List.of(resolvedAgain));
    add(List.of(firing));
    add(List.of(firing));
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
    add(flood);
    addMissed(incidents);
    assertThat(missed).hasSize(RuleAlertQueue.MAX_FURTHER_INCIDENTS);
    loop.advance(RuleAlertQueue.BATCH_TIMEOUT.multipliedBy(20));
    assertThat(missed).isEqualTo(incidents);
  }

  @Test
  void aSmallResultDoesNotWait() {
    add(alerts("Flood", 1_000));
    add(alerts("DiskFull", 3));
    assertThat(stored).hasSize(RuleAlertQueue.BATCH + 3);
  }

  @Test
  void aLargerResultSharesTheNextBatchAfterAPause() {
    add(alerts("Flood", 10_000));
    add(alerts("DiskFull", 100));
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
    add(firing);
    add(List.of(resolved));
    loop.advance(RuleAlertQueue.BATCH_TIMEOUT.multipliedBy(10));
    assertThat(stored).hasSize(1_000).endsWith(resolved);
  }

  @Test
  void anInhibitorEndsAfterItsTargetsEvenIfItsResolutionIsRepeated() {
    Alert site = endSiteAndHosts();
    addEnds(List.of(site), _ -> Optional.empty());
    loop.advance(RuleAlertQueue.BATCH_TIMEOUT.multipliedBy(20));
    assertThat(stored).hasSize(1_001).endsWith(site);
  }

  @Test
  void anInhibitorThatFiresAgainDoesNotWaitForThem() {
    Alert site = endSiteAndHosts();
    Alert again = incident(site, 0, 60);
    add(List.of(again));
    loop.advance(RuleAlertQueue.BATCH_TIMEOUT.multipliedBy(2 + RuleAlertQueue.PAUSE_FACTOR));
    assertThat(stored).hasSizeLessThan(1_000).containsSubsequence(site, again);
  }

  @Test
  void theEndsOfACycleOfInhibitionsAreStored() {
    List<Alert> ends = alerts("Twin", 20).stream().map(each -> incident(each, -60, 0)).toList();
    Labels first = ends.getFirst().labels();
    addEnds(ends, alert -> Optional.of(alert.equals(first) ? ends.getLast().labels() : first));
    assertThat(stored).containsExactlyInAnyOrderElementsOf(ends);
  }
}
