package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.quota.Limit;
import tocsin.quota.Limits;
import tocsin.quota.Quotas;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.head.LabelKey;
import tocsin.storage.head.SampleOrigin;

final class SeriesBudgetTest {
  private static final Instant NOW = Instant.parse("2026-01-10T00:50:00Z");
  private static final long SMALL = 200_000;
  private static final long LARGE = 1 << 30;

  @TempDir Path folder;

  private LocalStore open(MemoryBudget budget) throws IOException {
    return LocalStore.openChecked(
        StoreSettings.of(folder), new PrometheusRegistry(), new Random(1), budget);
  }

  private LocalStore open(long budget) throws IOException {
    return open(new MemoryBudget(budget, Map.of()));
  }

  private static List<Sample> samples(String metric, int count, Instant at) {
    return IntStream.range(0, count)
        .mapToObj(
            i -> new Sample(Labels.of("__name__", metric, "id", metric + i), at.toEpochMilli(), i))
        .toList();
  }

  @Test
  void aFloodIsRejectedWhileOtherSeriesAreStoredAndAllReload() throws Exception {
    try (var store = open(SMALL)) {
      assertThat(store.append(samples("flood", 1_000, NOW)))
          .hasSizeBetween(850, 950)
          .allMatch(each -> each.message().contains("\"flood\""));
      assertThat(store.append(samples("flood", 50, NOW.plusSeconds(15)))).isEmpty();
      assertThat(store.append(samples("up", 5, NOW))).isEmpty();
    }
    try (var store = open(SMALL)) {
      assertThat(store.unloadedBytes()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void aTeamsFloodLeavesOthersTheSameMetrics(int metrics) throws Exception {
    try (var store = open(10 * SMALL)) {
      store.limit(
          new Quotas() {
            @Override
            public String label() {
              return "team";
            }

            @Override
            public Limits limitsOf(String team) {
              return Limits.NONE;
            }

            @Override
            public void reached(String team, Limit limit) {}
          });
      assertThat(store.append(ofTeam("bank", metrics, 3_000))).isNotEmpty();
      assertThat(store.append(ofTeam("shop", metrics, 15))).isEmpty();
      assertThat(store.append(ofTeam("bank", metrics, 3_000))).isNotEmpty();
    }
    try (var store = open(10 * SMALL)) {
      assertThat(store.unloadedBytes()).isZero();
    }
  }

  private static List<Sample> ofTeam(String team, int metrics, int count) {
    return IntStream.range(0, count)
        .mapToObj(i ->
            new Sample(
                Labels.of("__name__", "m" + i % metrics, "id", "" + i, "team", team),
                NOW.toEpochMilli(),
                i))
        .toList();
  }

  @Test
  void aBackfillIsLimitedWhileCurrentSamplesAreStored() throws Exception {
    var budget = new MemoryBudget(SMALL, Map.of());
    var settings = StoreSettings.of(folder).withLateWindow(Duration.ofHours(1));
    try (var store =
        LocalStore.openChecked(settings, new PrometheusRegistry(), new Random(1), budget)) {
      store.append(samples("old", 10, NOW));
      store.replica().flushHead(NOW.toEpochMilli(), NOW);
      List<Sample> backfill =
          IntStream.range(1, 2_000)
              .boxed()
              .flatMap(age -> samples("old", 10, NOW.minusSeconds(age)).stream())
              .toList();
      assertThat(store.append(backfill))
          .hasSizeBetween(10_000, 19_000)
          .allMatch(each -> each.message().contains("out-of-order sample rejected"));
      assertThat(store.append(samples("old", 10, NOW.plusSeconds(15)))).isEmpty();
      assertThat(store.append(samples("new", 30, NOW.plusSeconds(15)))).isEmpty();
      store.replica().flushHead(NOW.plusSeconds(4_200).toEpochMilli(), NOW);
      assertThat(budget.pool(MemoryUse.SERIES).used()).isZero();
    }
  }

  @Test
  void aReorderedBacklogNeedsNoMemoryBeyondItsSeries() throws Exception {
    var budget = new MemoryBudget(SMALL, Map.of());
    var settings = StoreSettings.of(folder).withLateWindow(Duration.ofHours(1));
    try (var store =
        LocalStore.openChecked(settings, new PrometheusRegistry(), new Random(1), budget)) {
      int series = 1_000 - store.append(samples("flood", 1_000, NOW)).size();
      long full = budget.pool(MemoryUse.SERIES).used();
      for (int age = 1; age < 40; age++) {
        assertThat(store.append(samples("flood", series, NOW.minusSeconds(age)))).isEmpty();
      }
      var pool = budget.pool(MemoryUse.SERIES);
      assertThat(pool.used()).isLessThan(pool.limit());
      store.maintain(NOW);
      assertThat(pool.used()).isEqualTo(full);
      assertThat(Contents.of(store).values()).allMatch(each -> each.split(" ").length == 40);
    }
  }

  @Test
  void aBacklogAdvancesWhileSeriesFillThePool() throws Exception {
    var settings = StoreSettings.of(folder).withLateWindow(Duration.ofHours(1));
    var budget = new MemoryBudget(SMALL, Map.of());
    try (var store =
        LocalStore.openChecked(settings, new PrometheusRegistry(), new Random(1), budget)) {
      for (String metric : List.of("a", "b", "c", "d")) {
        assertThat(store.append(samples(metric, 1_000, NOW))).isNotEmpty();
      }
      store.replica().flushHead(NOW.toEpochMilli(), NOW);
      assertThat(store.append(samples("a", 10, NOW.minusSeconds(15)))).isEmpty();
    }
  }

  @Test
  void oldSamplesFromAPeerAreWrittenToABlockWhenMemoryIsShort() throws Exception {
    var budget = new MemoryBudget(SMALL, Map.of());
    try (var store = open(budget)) {
      store.replica().flushHead(NOW.toEpochMilli(), NOW);
      var batch = store.replica().head().batch(SampleOrigin.CLIENT);
      batch.on(LabelKey.of(Labels.of("__name__", "old")));
      for (int age = 30_000; age > 0; age--) {
        batch.add(NOW.toEpochMilli() - age, 1);
      }
      batch.commit();
      store.maintain(NOW);
      assertThat(budget.pool(MemoryUse.SERIES).used()).isZero();
      assertThat(store.blocks().getFirst().stats().samples()).isEqualTo(30_000);
    }
  }

  @Test
  void truncationReleasesMemory() throws Exception {
    var budget = new MemoryBudget(SMALL, Map.of());
    try (var store = open(budget)) {
      store.append(samples("flood", 1_000, NOW));
      store.replica().flushHead(NOW.plusSeconds(4_200).toEpochMilli(), NOW);

      assertThat(budget.pool(MemoryUse.SERIES).used()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStoreThatNoLongerFitsStartsAndLosesNothing(boolean withSnapshot) throws Exception {
    Map<String, String> before;
    try (var store = open(LARGE)) {
      store.append(samples("up", 2, NOW));
      store.append(samples("flood", 1_000, NOW));
      before = Contents.of(store);
    }
    if (!withSnapshot) {
      Files.delete(folder.resolve("head_image"));
    }
    Instant later = NOW.plus(Duration.ofHours(9));
    try (var store = open(SMALL)) {
      assertThat(store.unloadedBytes()).isGreaterThan(3 * SMALL);
      assertThatThrownBy(() -> store.delete(List.of(), 0, 1)).hasMessageContaining("larger heap");
      store.maintain(later);
      assertThat(store.append(samples("new", 3, later))).isEmpty();
      store.maintain(later);
      store.maintain(later);
      store.replica().flushHead(later.toEpochMilli(), later);
    }
    try (var store = open(LARGE)) {
      assertThat(Contents.of(store)).containsAllEntriesOf(before).hasSize(before.size() + 3);
    }
  }
}
