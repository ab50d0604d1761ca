package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.local.Retention.Knowledge;
import tocsin.storage.local.Retention.Window;

/// The store has blocks that are 40, 25 and 5 days old.
final class RetentionTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final Window MONTH = window("up", 30);

  @TempDir Path folder;
  private LocalStore store;
  private int opened;

  private static Window window(String metric, int days) {
    return new Window(metric, List.of(Matcher.equal("__name__", metric)), Duration.ofDays(days));
  }

  @BeforeEach
  void writeBlocks() throws IOException {
    store = open(RetentionLimits.NONE);
    for (int days : new int[] {40, 25, 5}) {
      Instant at = NOW.minus(Duration.ofDays(days));
      assertThat(
              store.append(List.of(new Sample(Labels.of("__name__", "up"), at.toEpochMilli(), 1))))
          .isEmpty();
      store.replica().flushHead(at.plus(Duration.ofHours(2)).toEpochMilli(), at);
    }
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private LocalStore open(RetentionLimits limits) throws IOException {
    return LocalStore.open(
        StoreSettings.of(folder).withRetention(limits),
        new PrometheusRegistry(),
        new Random(++opened));
  }

  private void restart(RetentionLimits limits) throws IOException {
    store.close();
    store = open(limits);
  }

  private int blocksAfter(Duration later, Knowledge knowledge, Window... windows)
      throws IOException {
    store.retention().keep(List.of(windows), knowledge);
    store.maintain(NOW.plus(later));
    return store.blocks().size();
  }

  private int blocksWith(Window... windows) throws IOException {
    return blocksAfter(Duration.ZERO, Knowledge.ALL, windows);
  }

  @Test
  void samplesThatNoRuleReadsStayForFifteenDays() throws IOException {
    assertThat(blocksWith(window("up", 1))).isEqualTo(1);
    assertThat(folder.resolve("retention")).doesNotExist();
  }

  @Test
  void samplesStayWhileARuleReadsThem() throws IOException {
    assertThat(blocksWith(MONTH)).isEqualTo(2);
    assertThat(store.retention().hasLostSamples(MONTH, NOW)).isFalse();
    assertThat(blocksAfter(Duration.ofDays(6), Knowledge.ALL, MONTH)).isEqualTo(1);
  }

  @Test
  void nothingIsDeletedBeforeTheRulesAreKnown() throws IOException {
    assertThat(blocksAfter(Duration.ZERO, Knowledge.SOME)).isEqualTo(3);
    restart(RetentionLimits.of(Duration.ofDays(1), 1));
    assertThat(blocksAfter(Duration.ZERO, Knowledge.NONE)).isEqualTo(3);
  }

  @Test
  void aRuleThatHasDisappearedCountsForADayEvenAfterARestart() throws IOException {
    assertThat(blocksWith(MONTH)).isEqualTo(2);
    assertThat(blocksWith()).isEqualTo(2);
    restart(RetentionLimits.NONE);

    assertThat(blocksWith()).isEqualTo(2);
    assertThat(blocksAfter(Duration.ofHours(23), Knowledge.ALL)).isEqualTo(2);
    assertThat(blocksAfter(Duration.ofHours(25), Knowledge.ALL)).isEqualTo(1);
  }

  @Test
  void aTimeLimitAppliesAndItsLossIsKnownUntilItChanges() throws IOException {
    var limit = new RetentionLimits(Optional.of(Duration.ofDays(15)), OptionalLong.empty());
    Window ofAbsentSeries = window("other", 30);
    restart(limit);

    assertThat(blocksWith(MONTH, ofAbsentSeries)).isEqualTo(1);
    assertThat(store.retention().hasLostSamples(ofAbsentSeries, NOW)).isFalse();
    restart(limit);
    assertThat(store.retention().hasLostSamples(MONTH, NOW)).isTrue();
    assertThat(store.retention().hasLostSamples(window("up", 20), NOW)).isFalse();
    restart(RetentionLimits.NONE);
    assertThat(store.retention().hasLostSamples(MONTH, NOW)).isFalse();
  }

  @Test
  void aSizeLimitAppliesToWhatRulesRead() throws IOException {
    long newest = store.replica().blocks().getLast().bytes();
    restart(new RetentionLimits(Optional.empty(), OptionalLong.of(newest)));

    assertThat(blocksWith(MONTH)).isEqualTo(1);
    assertThat(store.retention().hasLostSamples(MONTH, NOW)).isTrue();
  }

  @Test
  void theShareOfTheDiskLimitsOnlyWhatIsOlderThanFifteenDays() throws IOException {
    store.retention().keep(List.of(MONTH), Knowledge.ALL);
    long disk = Files.getFileStore(folder).getTotalSpace();

    Retention.Horizon horizon = store.retention().horizon(NOW, disk);

    assertThat(horizon.isExcess(NOW.minus(Duration.ofDays(16)).toEpochMilli(), disk)).isTrue();
    assertThat(horizon.isExcess(NOW.minus(Duration.ofDays(14)).toEpochMilli(), disk)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"900, 100, 600", "150, 300, 350", "50, 10, 50", "0, 0, 1"})
  void blocksGetThreeFifthsOfADiskAndNeverFillIt(long free, long blocks, long share) {
    assertThat(Retention.shareOf(1_000, free, blocks)).isEqualTo(share);
  }

  @Test
  void aDamagedRecordDoesNotPreventTheStart() throws IOException {
    Files.writeString(folder.resolve("retention"), "reach=soon");
    restart(RetentionLimits.NONE);

    assertThat(blocksWith(MONTH)).isEqualTo(2);
  }
}
