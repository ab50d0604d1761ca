package tocsin.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MemoryBudgetTest {
  private static final long TOTAL = 1_000_000;

  private final MemoryBudget budget = new MemoryBudget(TOTAL, Map.of());
  private final MemoryPool series = budget.pool(MemoryUse.SERIES);
  private final MemoryPool alerts = budget.pool(MemoryUse.ALERTS);

  private static void flood(MemoryPool pool, String owner) {
    while (pool.fits(owner, 100, Admission.NEW)) {
      pool.add(owner, 100);
    }
  }

  @Test
  void aFloodLeavesRoomForOtherOwnersAndForPeers() {
    flood(series, "flood");

    assertThat(series.used()).isBetween(series.limit() * 8 / 10, series.limit());
    assertThat(series.fits("up", 10_000, Admission.NEW)).isTrue();
    assertThat(series.fits("flood", 10_000, Admission.REPLICATED)).isTrue();
  }

  @Test
  void usesAreShedInOrder() {
    budget.pools().forEach(pool -> pool.add("base", budget.share(pool.use().guaranteed)));
    series.add("base", TOTAL / 4);
    var shed = new LinkedHashSet<MemoryUse>();
    for (int i = 0; i < 1_000; i++) {
      alerts.add("flood", 1_000);
      budget.pools().reversed().stream()
          .filter(pool -> pool.available() == 0)
          .forEach(pool -> shed.add(pool.use()));
    }

    assertThat(shed).containsExactly(MemoryUse.values());
  }

  @Test
  void floodsOfAllLastingDataLeaveSmallRequestsAndAlertsWorking() {
    budget.pools().stream()
        .filter(pool -> !pool.use().temporary && pool.use() != MemoryUse.CACHES)
        .forEach(pool -> flood(pool, "flood"));

    assertThat(budget.committed(true)).isLessThanOrEqualTo(TOTAL);
    assertThat(alerts.fits("canary", 1_000, Admission.NEW)).isTrue();
    assertThat(budget.pools())
        .filteredOn(pool -> pool.use().temporary)
        .allMatch(pool -> pool.lease().tryGrow(5_000));
  }

  @Test
  void theAlertsOfLargeRulesLeaveRoomForPostedAlerts() {
    flood(series, "flood");
    for (int rule = 0; rule < 10; rule++) {
      while (alerts.fits("rule" + rule, 100, Admission.LARGE_RULE)) {
        alerts.add("rule" + rule, 100);
      }
    }

    assertThat(alerts.used()).isGreaterThan(TOTAL / 5);
    assertThat(alerts.fits("posted", TOTAL / 20, Admission.NEW)).isTrue();
  }

  @Test
  void queriesAndCachesDoNotCauseSeriesToBeRejected() {
    long before = series.available();
    budget.pool(MemoryUse.QUERIES).lease().grow(300_000);
    budget.pool(MemoryUse.CACHES).lease().grow(200_000);

    assertThat(series.available()).isEqualTo(before);
  }

  @Test
  void aLeaseKnowsWhetherWaitingHelps() {
    MemoryPool queries = budget.pool(MemoryUse.QUERIES);
    try (var first = queries.lease();
        var second = queries.lease()) {
      first.grow(200_000);
      assertThatThrownBy(() -> second.grow(200_000))
          .isInstanceOfSatisfying(
              MemoryLimitException.class, e -> assertThat(e.isTemporary()).isTrue());
      assertThatThrownBy(() -> first.grow(200_000))
          .isInstanceOfSatisfying(
              MemoryLimitException.class, e -> assertThat(e.isTemporary()).isFalse());
    }
    assertThat(queries.used()).isZero();
  }

  @Test
  void aFullHeapShedsSeriesBeforeAlerts() {
    series.add("up", 100_000);
    alerts.add("Down", 100_000);
    budget.setHeapFull(true);
    assertThat(series.available()).isZero();
    assertThat(alerts.fits("canary", 1_000, Admission.NEW)).isTrue();

    budget.setHeapFull(false);
    assertThat(series.available()).isPositive();
  }

  @Test
  void theRecommendedHeapIsEnough() {
    var larger =
        new MemoryBudget(
            MemoryBudget.defaultFor(MemoryBudget.heapFor(MemoryUse.SERIES, 500 << 20)), Map.of());

    assertThat(larger.pool(MemoryUse.SERIES).fits("one", 499 << 20, Admission.NEW)).isTrue();
  }

  @Test
  void essentialAlertsFitAfterPeersHaveUsedTheirHeadroom() {
    flood(series, "flood");
    flood(budget.pool(MemoryUse.RULE_STATE), "flood");
    while (alerts.fits("flood", 100, Admission.REPLICATED)) {
      alerts.add("flood", 100);
    }

    assertThat(alerts.available()).isZero();
    assertThat(alerts.fits("canary", 1_000, Admission.ESSENTIAL)).isTrue();
    assertThat(budget.pool(MemoryUse.RULE_STATE).fits("canary", 1_000, Admission.ESSENTIAL))
        .isTrue();
  }

  @Test
  void aRefusalNamesTheLimitThatWasExceeded() {
    var small = new MemoryPool(MemoryBudget.unlimited(), MemoryUse.REQUESTS, 100 << 20);
    assertThatThrownBy(() -> small.lease().grow(90 << 20))
        .hasMessageContaining("90 MiB are needed, over the limit of 75 MiB");
    small.lease().grow(60 << 20);
    assertThatThrownBy(() -> small.lease().grow(60 << 20)).hasMessageContaining("other work");
  }
}
