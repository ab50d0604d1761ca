package tocsin.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tocsin.storage.replication.ReplicaCluster.NOW;
import static tocsin.storage.replication.ReplicaCluster.eventually;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.DamageAwareSelector;
import tocsin.promql.source.SourceException;
import tocsin.rules.SampleCoverage;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.local.BlockDamage;
import tocsin.storage.local.BlockDamage.FoundBy;
import tocsin.storage.local.Contents;
import tocsin.storage.local.DataFolder;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreIntegrity;
import tocsin.storage.local.StoreSettings;

/// Member `a` has three blocks, of which the second gets damaged.
final class DamagedBlocksTest {
  private static final List<Matcher> LOAD = List.of(Matcher.equal("__name__", "load"));
  private static final List<Matcher> LAST_POD = List.of(Matcher.equal("pod", "8"));

  @TempDir Path folder;
  private final Random random = new Random(2);
  private ReplicaCluster cluster;
  private Map<String, String> expected;
  private Path block;
  private BlockMeta meta;

  @BeforeEach
  void start() throws Exception {
    cluster = new ReplicaCluster(folder);
    block = fill("a", BlockFault.SERIES);
    meta = BlockMeta.read(block);
    expected = Contents.of(DataFolder.open(folder.resolve("a")));
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private LocalStore open(String member) throws IOException {
    return LocalStore.open(
        StoreSettings.of(folder.resolve(member)), new PrometheusRegistry(), random);
  }

  /// Writes nine hours of samples, and returns the second block.
  private Path fill(String member, int pods, Sample... more) throws IOException {
    var samples = new ArrayList<>(List.of(more));
    for (int ago = 540; ago > 0; ago--) {
      for (int pod = 0; pod < pods; pod++) {
        samples.add(sample(pod, NOW.minusSeconds(60L * ago).toEpochMilli()));
      }
    }
    samples.sort(Comparator.comparingLong(Sample::timestampMillis));
    try (var store = open(member)) {
      assertThat(store.append(samples)).isEmpty();
      store.maintain(NOW);
      store.maintain(NOW);
      assertThat(store.blocks()).hasSize(3);
      return store.replica().blocks().get(1).folder();
    }
  }

  private static Sample sample(int pod, long at) {
    return new Sample(
        Labels.of("__name__", "load", "pod", Integer.toString(pod)), at, (double) (at % 7 + pod));
  }

  /// Copies the directory of `a`, so that the blocks have the same names.
  private Path copyTo(String member) throws IOException {
    try (var files = Files.walk(folder.resolve("a"))) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(member).resolve(folder.resolve("a").relativize(file)));
      }
    }
    return folder.resolve(member).resolve(meta.ulid());
  }

  private static StoreIntegrity integrity(LocalStore store) {
    return store.replica().integrity();
  }

  private StoreIntegrity integrity(String member) {
    return integrity(cluster.get(member).store());
  }

  private long completeSince(String member) {
    return cluster.get(member).replication().completeSince();
  }

  private Path aside() {
    return folder.resolve("a/damaged").resolve(meta.ulid());
  }

  private long seriesWithLosses(LocalStore store) throws SourceException {
    Map<String, String> found = Contents.of(store);
    assertThat(found.keySet()).isEqualTo(expected.keySet());
    return expected.entrySet().stream().filter(each -> !found.entrySet().contains(each)).count();
  }

  private void awaitRepair() throws Exception {
    eventually(() -> assertThat(aside()).isNotEmptyDirectory());
    cluster.awaitContents(expected);
    cluster.close();
    try (var store = open("a")) {
      store.maintain(NOW);
      integrity(store).verifyAll(FoundBy.BACKUP);
      assertThat(integrity(store).damaged()).isEmpty();
      assertThat(Contents.of(store)).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLoneStoreReadsWhatIsIntactUntilTheBlockExpires(BlockFault fault) throws Exception {
    fault.applyTo(block);
    try (var store = open("a")) {
      if (integrity(store).damaged().isEmpty()) {
        assertThat(fault).isIn(BlockFault.CHUNK_BIT, BlockFault.POSTINGS_BIT);
        assertThatThrownBy(
                () -> {
                  store.prepare(LAST_POD).select(0, Long.MAX_VALUE);
                  Contents.of(store);
                })
            .isInstanceOf(SourceException.class);
      }
      assertThat(seriesWithLosses(store)).isEqualTo(fault.lostSeries);
    }
    try (var store = open("a")) {
      store.maintain(NOW);
      assertThat(integrity(store).damaged())
          .extracting(BlockDamage::foundBy)
          .containsExactly(FoundBy.START);
      assertThat(seriesWithLosses(store)).isEqualTo(fault.lostSeries);
      assertThat(store.prepare(LAST_POD).select(0, Long.MAX_VALUE).series()).hasSize(1);
      assertThat(DamageAwareSelector.damagedOf(store.prepare(LOAD), 0, Long.MAX_VALUE).isEmpty())
          .isEqualTo(fault.lostSeries == 0);
      assertThat(
              new CoverageWarnings(store, integrity(store))
                  .prepare(LOAD)
                  .select(0, Long.MAX_VALUE)
                  .warnings())
          .singleElement()
          .asString()
          .contains("damaged");
      assertThat(store.append(List.of(sample(0, NOW.toEpochMilli())))).isEmpty();

      store.maintain(NOW.plus(Duration.ofDays(400)));
      assertThat(integrity(store).completeSince()).isEqualTo(SampleCoverage.ALL);
      assertThat(aside()).isNotEmptyDirectory();
    }
  }

  @ParameterizedTest
  @EnumSource
  void damageAtTheStartIsReplacedByABlockOfTheSameName(BlockFault fault) throws Exception {
    copyTo("b");
    fault.applyTo(block);
    cluster.start("a", "b");
    integrity("a").verifyAll(FoundBy.BACKUP);
    awaitRepair();
  }

  @ParameterizedTest
  @EnumSource
  void damageWhileRunningIsReplacedByAPeersOwnBlock(BlockFault fault) throws Exception {
    fill("b", BlockFault.SERIES);
    cluster.start("a", "b");
    cluster.awaitContents(expected);
    fault.applyTo(block);
    integrity("a").verifyAll(FoundBy.BACKUP);
    awaitRepair();
  }

  @ParameterizedTest
  @EnumSource(names = {"INDEX_GONE", "META_GONE", "META_AND_INDEX_GONE"})
  void aRepairContinuesAfterARestart(BlockFault fault) throws Exception {
    fill("b", BlockFault.SERIES);
    fault.applyTo(block);
    var parts = new AtomicInteger();
    cluster.dropped = request -> request.type() == Protocol.FILE && parts.incrementAndGet() > 6;
    cluster.start("a", "b");
    eventually(() -> assertThat(parts).hasValueGreaterThan(6));
    assertThat(completeSince("a")).isGreaterThan(meta.minTime());
    cluster.stop("a");
    cluster.dropped = _ -> false;
    cluster.start("a");
    awaitRepair();
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedCopyIsNotInstalled(BlockFault fault) throws Exception {
    Path copy = copyTo("b");
    fault.applyTo(copy);
    BlockFault.CHUNK_HEADER.applyTo(block);
    for (String member : List.of("a", "empty")) {
      try (var store = open(member)) {
        assertThatThrownBy(() -> store.replica().install(copy))
            .isInstanceOf(CorruptDataException.class);
      }
    }
    assertThat(aside()).doesNotExist();
  }

  @Test
  void whenEveryCopyIsDamagedMembersWaitForAnIntactOne() throws Exception {
    copyTo("c");
    BlockFault.CHUNK_BIT.applyTo(copyTo("b"));
    BlockFault.CHUNKS_SHORT.applyTo(block);
    cluster.start("a", "b", "empty");
    eventually(() -> {
      assertThat(integrity("b").damaged())
          .extracting(BlockDamage::foundBy)
          .containsExactly(FoundBy.PEER_REQUEST);
      assertThat(cluster.get("empty").count("unreadable_blocks")).isEqualTo(2);
      assertThat(completeSince("empty")).isEqualTo(meta.maxTime());
      assertThat(completeSince("a")).isEqualTo(completeSince("b")).isLessThan(meta.maxTime());
    });
    assertThat(seriesWithLosses(cluster.get("a").store())).isOne();
    cluster.start("c");
    awaitRepair();
  }

  @Test
  void aCopiedBlockIsCopiedAgain() throws Exception {
    copyTo("b");
    BlockFault.CHUNKS_SHORT.applyTo(block);
    cluster.start("a", "b");
    cluster.awaitContents(expected);
    BlockFault.CHUNK_BIT.applyTo(block);
    integrity("a").verifyAll(FoundBy.BACKUP);
    awaitRepair();
    assertThat(aside().resolveSibling(meta.ulid() + ".2")).isNotEmptyDirectory();
  }

  @Test
  void aRepairKeepsSamplesThatOnlyTheDamagedBlockHad() throws Exception {
    Path own = fill("b", BlockFault.SERIES, sample(0, meta.minTime() + 1));
    Map<String, String> more = Contents.of(DataFolder.open(folder.resolve("b")));
    BlockFault.CHUNKS_SHORT.applyTo(own);
    cluster.start("a", "b");
    eventually(() -> assertThat(integrity("b").damaged()).isEmpty());
    assertThat(cluster.contents("b")).isEqualTo(more);
  }

  @Test
  void aPeerWithFewerSamplesDoesNotEndTheRepair() throws Exception {
    Path partial = fill("b", 2);
    copyTo("c");
    BlockFault.CHUNKS_SHORT.applyTo(block);
    cluster.start("a", "b");
    eventually(() -> assertThat(block.resolveSibling(partial.getFileName())).exists());
    cluster.stop("a");
    assertThat(aside()).doesNotExist();
    cluster.start("a", "c");
    awaitRepair();
  }

  @ParameterizedTest
  @EnumSource(names = {"TOMBSTONES_BIT", "CHUNKS_SHORT"})
  void aRepairRestoresNoDeletedSamples(BlockFault fault) throws Exception {
    fill("b", BlockFault.SERIES);
    cluster.start("a", "b");
    cluster.awaitContents(expected);
    cluster.get("b").replication().delete(LAST_POD, 0, Long.MAX_VALUE);
    expected = cluster.contents("b");
    cluster.awaitContents(expected);
    cluster.stop("a");
    cluster.get("b").store().cleanTombstones(NOW);
    fault.applyTo(block);
    cluster.start("a");
    awaitRepair();
  }

  @Test
  void compactionFindsDamageAndKeepsTheBlock() throws Exception {
    Path overlapping = fill("b", 2);
    BlockFault.CHUNK_BIT.applyTo(block);
    try (var store = open("a")) {
      store.replica().install(overlapping);
      store.maintain(NOW);
      store.delete(LAST_POD, 0, Long.MAX_VALUE);
      store.cleanTombstones(NOW);
      assertThat(integrity(store).damaged())
          .extracting(BlockDamage::foundBy)
          .containsExactly(FoundBy.COMPACTION);
      assertThat(block).exists();
    }
  }

  @Test
  void aRepairCostsNoBlockUnderASizeLimit() throws Exception {
    Path copy = fill("b", BlockFault.SERIES);
    long bytes;
    try (var store = open("a")) {
      bytes = store.replica().blocks().stream().mapToLong(Block::bytes).sum();
    }
    BlockFault.CHUNKS_SHORT.applyTo(block);
    StoreSettings settings =
        StoreSettings.of(folder.resolve("a")).withRetention(Duration.ofDays(15), bytes + bytes / 6);
    try (var store = LocalStore.open(settings, new PrometheusRegistry(), random)) {
      store.replica().install(copy);
      store.maintain(NOW);
      integrity(store).setAside(integrity(store).damaged().getFirst(), NOW);
      store.maintain(NOW);
      assertThat(Contents.of(store)).isEqualTo(expected);
    }
  }

  @Test
  void retentionGoesOnIfABlockCannotBeSetAside() throws Exception {
    BlockFault.CHUNKS_SHORT.applyTo(block);
    Files.createFile(aside().getParent());
    try (var store = open("a")) {
      store.maintain(NOW.plus(Duration.ofDays(400)));
      assertThat(BlockFolders.list(folder.resolve("a"))).containsExactly(block);
    }
  }

  @Test
  void anIntactMemberStaysCompleteIfItCannotCopyAPeersBlock() throws Exception {
    fill("b", BlockFault.SERIES);
    // Blocks that overlap are copied whatever their counts are.
    Path overlapping = fill("c", 2);
    Files.move(overlapping, block.resolveSibling(overlapping.getFileName()));
    BlockFault.CHUNKS_SHORT.applyTo(block);
    cluster.dropped = new ReplicaCluster.Request("a", "b", Protocol.FILE)::equals;
    cluster.start("a", "b");
    eventually(() -> {
      assertThat(cluster.get("b").count("unreadable_blocks")).isOne();
      assertThat(cluster.get("b").store().blocks()).hasSize(4);
      assertThat(completeSince("b")).isEqualTo(SampleCoverage.ALL);
    });
  }

  @Test
  void maintenanceFindsWhatReadsDoNotVerify() throws Exception {
    try (var store = open("a")) {
      BlockFault.SYMBOL_BIT.applyTo(block);
      for (int i = 0; i < 3; i++) {
        store.maintain(NOW);
      }
      assertThat(integrity(store).damaged())
          .extracting(BlockDamage::foundBy)
          .containsExactly(FoundBy.PERIODIC_CHECK);
      assertThat(seriesWithLosses(store)).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CHUNKS_EMPTY", "INDEX_EMPTY"})
  void aReadFindsAFileThatWasTruncatedWhileMapped(BlockFault fault) throws Exception {
    try (var store = open("a")) {
      fault.applyTo(block);
      assertThatThrownBy(() -> Contents.of(store)).isInstanceOf(SourceException.class);
      assertThat(seriesWithLosses(store)).isEqualTo(fault.lostSeries);
    }
  }

  @Test
  void aBlockWhoseFileWasRestoredIsIntactAgain() throws Exception {
    BlockFault.CHUNK_HEADER.applyTo(block);
    open("a").close();
    BlockFault.CHUNK_HEADER.applyTo(block);
    try (var store = open("a")) {
      assertThat(integrity(store).damaged()).isEmpty();
      assertThat(block.resolve("damaged")).doesNotExist();
    }
  }

  @Test
  void aReadOnlyFolderIsNotMarked() throws Exception {
    BlockFault.CHUNK_BIT.applyTo(block);
    assertThatThrownBy(() -> Contents.of(DataFolder.open(folder.resolve("a"))))
        .isInstanceOf(SourceException.class);
    assertThat(block.resolve("damaged")).doesNotExist();
  }
}
