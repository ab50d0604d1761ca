package tocsin.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.storage.replication.ReplicaCluster.NOW;
import static tocsin.storage.replication.ReplicaCluster.eventually;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryPool;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.rules.SampleCoverage;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.local.Contents;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.ReplicaCluster.Request;

/// Compares each member with one undisturbed store that takes the same writes.
final class SampleReplicationTest {
  private static final int HOUR = 3600;
  private static final List<Matcher> GAUGE = List.of(Matcher.equal("__name__", "gauge"));

  @TempDir Path folder;
  private ReplicaCluster cluster;
  private LocalStore reference;

  @BeforeEach
  void start() throws Exception {
    reference =
        LocalStore.open(
            StoreSettings.of(folder.resolve("reference")), new PrometheusRegistry(), new Random(1));
    cluster = new ReplicaCluster(folder);
    cluster.start("a", "b", "c");
    awaitEqual();
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
    reference.close();
  }

  private static long at(int secondsAgo) {
    return NOW.minusSeconds(secondsAgo).toEpochMilli();
  }

  /// A float and a histogram every ten seconds in `[from, to)` seconds ago.
  private static List<Sample> samples(int from, int to) {
    var samples = new ArrayList<Sample>();
    for (int ago = from; ago > to; ago -= 10) {
      samples.add(new Sample(Labels.of("__name__", "gauge", "site", "Zürich"), at(ago), ago));
      var histogram =
          new FloatHistogram(
              CounterResetHint.GAUGE,
              0,
              0,
              ago,
              ago,
              2.5,
              Spans.NONE,
              new double[0],
              Spans.NONE,
              new double[0],
              new double[0]);
      samples.add(new Sample(Labels.of("__name__", "latency"), at(ago), 0, histogram));
    }
    return samples;
  }

  private void write(String member, int from, int to) {
    assertThat(cluster.get(member).store().append(samples(from, to))).isEmpty();
    assertThat(reference.append(samples(from, to))).isEmpty();
  }

  private void delete(String member, int from, int to) throws IOException {
    cluster.get(member).replication().delete(GAUGE, at(from), at(to));
    reference.delete(GAUGE, at(from), at(to));
  }

  private void awaitEqual() throws Exception {
    cluster.awaitContents(Contents.of(reference));
  }

  private static void cutBlocks(LocalStore store) throws IOException {
    store.maintain(NOW);
    store.maintain(NOW);
  }

  /// Stops the members, and gives each the same samples and blocks. Running ones would differ: one
  /// that is still copying also takes a peer's block, and one that has only copied cuts none.
  private void stopAndWriteBlocks(int from, int to) throws IOException {
    cluster.close();
    assertThat(reference.append(samples(from, to))).isEmpty();
    var random = new Random(2);
    for (String member : List.of("a", "b", "c")) {
      var settings = StoreSettings.of(folder.resolve(member));
      try (var store = LocalStore.open(settings, new PrometheusRegistry(), random)) {
        assertThat(store.append(samples(from, to))).isEmpty();
        cutBlocks(store);
        assertThat(store.blocks()).hasSize(3);
      }
    }
  }

  private long completeSince(String member) {
    return cluster.get(member).replication().completeSince();
  }

  @Test
  void anAcknowledgedWriteIsOnASecondMember() throws Exception {
    for (int ago = 300; ago > 0; ago -= 10) {
      write("a", ago, ago - 10);
      assertThat(List.of(cluster.contents("b"), cluster.contents("c")))
          .contains(Contents.of(reference));
    }
  }

  @Test
  void aLateBatchIsStoredWithoutAnOutOfOrderWindowAndSurvivesARestart() throws Exception {
    cluster.dropped = request -> request.from().equals("c");
    write("a", 900, 600);
    write("c", 600, 300);
    cluster.dropped = _ -> false;
    awaitEqual();
    write("c", 300, 0);
    cluster.close();
    cluster.start("c");
    awaitEqual();
  }

  @Test
  void aClientMayStillWriteToEveryMember() throws Exception {
    write("a", 600, 0);
    awaitEqual();
    write("b", 600, 0);
    write("c", 600, 0);
    awaitEqual();
  }

  @Test
  void aBatchThatReachedOnePeerReachesTheOtherAfterItsSenderIsLost() throws Exception {
    cluster.dropped = request -> request.from().equals("c") && request.to().equals("a");
    write("a", 600, 0);
    cluster.wipe("a");
    awaitEqual();
  }

  @Test
  void aMemberCopiesWhatItsPeerReceivesFromAMemberThatItCannotSee() throws Exception {
    cluster.unlinked = Set.of("a", "c");
    write("b", 900, 600);
    awaitEqual();
    for (int ago = 600; ago > 0; ago -= 200) {
      write("c", ago, ago - 200);
      awaitEqual();
    }
  }

  @Test
  void aPeerThatFallsBehindTheLogCopiesInstead() throws Exception {
    cluster.dropped = request -> request.from().equals("c");
    for (int ago = 2 * HOUR; ago > 0; ago -= 600) {
      write("a", ago, ago - 600);
    }
    cluster.dropped = _ -> false;
    awaitEqual();
  }

  @Test
  void aReturningMemberIsIncompleteAndWarnsUntilItHasCopied() throws Exception {
    write("a", 900, 600);
    awaitEqual();
    cluster.stop("c");
    write("a", 600, 300);
    cluster.dropped = request -> request.type() == Protocol.HEAD;
    cluster.start("c");
    write("b", 300, 0);
    var api = new CoverageWarnings(cluster.get("c").store(), cluster.get("c").replication());
    assertThat(completeSince("c")).isEqualTo(SampleCoverage.NONE);
    assertThat(completeSince("a")).isEqualTo(SampleCoverage.ALL);
    assertThat(api.prepare(GAUGE).select(0, at(0)).warnings())
        .singleElement()
        .asString()
        .contains("incomplete");

    write("c", 600, 500); // The backlog of a client that writes to every member.
    cluster.dropped = _ -> false;
    awaitEqual();
    assertThat(api.prepare(GAUGE).select(0, at(0)).warnings()).isEmpty();
  }

  @Test
  void aMemberThatWasAloneIsIncompleteUntilAPeerHasAnswered() throws Exception {
    write("a", 900, 600);
    awaitEqual();
    cluster.isolated = "c";
    cluster.get("c").replication().membershipSettled();
    write("a", 600, 300);
    assertThat(completeSince("c")).isEqualTo(SampleCoverage.ALL);

    cluster.dropped = request -> request.from().equals("c");
    cluster.isolated = "";
    assertThat(completeSince("c")).isEqualTo(SampleCoverage.NONE);
    assertThat(completeSince("a")).isEqualTo(SampleCoverage.ALL);

    cluster.dropped = _ -> false;
    awaitEqual();
  }

  @Test
  void anEmptyMemberCopiesTheHeadAndThenResumesTheBlocksAfterARestart() throws Exception {
    stopAndWriteBlocks(9 * HOUR, 0);
    cluster.start("a", "b", "c");
    awaitEqual();
    cluster.wipe("c");
    var parts = new AtomicInteger();
    cluster.dropped = request -> request.type() == Protocol.FILE && parts.incrementAndGet() > 6;
    cluster.start("c");
    long headStart = cluster.get("a").store().blocks().getLast().maxTime();
    eventually(() -> assertThat(parts.get()).isGreaterThan(6));
    eventually(() -> assertThat(completeSince("c")).isEqualTo(headStart));

    cluster.stop("c");
    cluster.dropped = _ -> false;
    cluster.start("c");
    awaitEqual();
    cluster.close();
    cluster.start("c");
    awaitEqual();
  }

  @Test
  void equalBlocksOfAnEarlierVersionAreNotCopied() throws Exception {
    stopAndWriteBlocks(9 * HOUR, 0);
    for (String member : List.of("a", "b", "c")) {
      BlockFolders.remove(folder.resolve(member).resolve("replication"));
    }
    cluster.dropped = request -> request.type() == Protocol.FILE;
    cluster.start("a", "b", "c");
    awaitEqual();
    assertThat(cluster.get("c").replication().status().pendingBlocks()).isZero();
  }

  @Test
  void copiedSamplesAreCopiedAgainIfTheHeadSnapshotIsLost() throws Exception {
    cluster.stop("c");
    write("a", 600, 0);
    cluster.start("c");
    awaitEqual();
    cluster.stop("c");
    Files.delete(folder.resolve("c/head_image"));
    cluster.start("c");
    awaitEqual();
  }

  @Test
  void aDeletionReachesAnAbsentMemberAndIsNotUndoneByIt() throws Exception {
    stopAndWriteBlocks(9 * HOUR, 600);
    cluster.start("a", "b", "c");
    awaitEqual();
    cluster.stop("c");
    delete("a", 5 * HOUR, 900);
    assertThat(cluster.contents("b")).isEqualTo(Contents.of(reference));
    write("b", 600, 0);
    cluster.wipe("a");
    cluster.stop("b");
    cluster.start("b", "c", "a");
    awaitEqual();
  }

  @Test
  void blocksOfAPeerThatMissedADeletionDoNotRestoreItsSamples() throws Exception {
    stopAndWriteBlocks(9 * HOUR, 600);
    cluster.start("b");
    delete("b", 5 * HOUR, 900);
    write("b", 600, 0);
    cluster.stop("b");
    BlockFolders.remove(folder.resolve("a"));
    cluster.unlinked = Set.of("b", "c");

    // The empty member chooses c's blocks, and learns of the deletion before it gets one.
    var knowsDeletion = new AtomicBoolean();
    cluster.dropped =
        request -> {
          if (request.equals(new Request("a", "b", Protocol.HEAD))) {
            knowsDeletion.set(true);
            return true;
          }
          return request.from().equals("c")
              || (request.type() == Protocol.FILE && !knowsDeletion.get());
        };
    cluster.start("a", "c");
    eventually(
        () -> assertThat(cluster.get("a").replication().status().pendingBlocks()).isEqualTo(3));
    cluster.start("b");
    eventually(() -> assertThat(cluster.get("a").store().blocks()).hasSize(3));

    cluster.dropped = _ -> false;
    cluster.unlinked = Set.of();
    awaitEqual();
  }

  /// The second message is a page of the head. The twelfth follows a block's tombstones.
  @ParameterizedTest
  @CsvSource({Protocol.HEAD + ", 2", Protocol.FILE + ", 12"})
  void aDeletionDuringACopyRemovesItsSamplesButNoLaterOnes(int type, int message) throws Exception {
    stopAndWriteBlocks(9 * HOUR, 600);
    BlockFolders.remove(folder.resolve("a"));
    var messages = new AtomicInteger();
    var released = new CompletableFuture<Boolean>();
    cluster.dropped =
        request ->
            request.equals(new Request("a", "b", type))
                && messages.incrementAndGet() == message
                && !released.join();
    try {
      cluster.start("b", "a");
      eventually(() -> assertThat(messages).hasValue(message));
      delete("b", 5 * HOUR, 0);
      write("b", 600, 0);
    } finally {
      released.complete(true);
    }
    eventually(() -> assertThat(cluster.get("a").store().blocks()).hasSize(3));
    awaitEqual();
  }

  @Test
  void recordedSeriesAreCopiedAndAlertSeriesAreStreamed() throws Exception {
    cluster.wipe("c");
    cluster.stop("b");
    var recorded = List.of(new Sample(Labels.of("__name__", "job:up:sum"), at(60), 3));
    cluster.get("a").store().own(() -> NOW).append(recorded);
    reference.append(recorded);
    cluster.start("c");
    awaitEqual();
    var alerts = List.of(new Sample(Labels.of("__name__", "ALERTS"), at(0), 1));
    cluster.get("c").store().own(() -> NOW).append(alerts);
    reference.append(alerts);
    awaitEqual();
    assertThat(
            cluster
                .get("c")
                .store()
                .own(() -> NOW)
                .append(List.of(new Sample(recorded.getFirst().labels(), at(60), 4))))
        .as("the same evaluation with a different result")
        .isEmpty();
    assertThat(cluster.contents("c"))
        .containsEntry(recorded.getFirst().labels().toString(), at(60) + "=4.0 ");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void membersConvergeAfterRandomFaults(long seed) throws Exception {
    var random = new Random(seed);
    var names = new ArrayList<>(List.of("a", "b", "c"));
    for (int ago = 8 * HOUR; ago > 0; ago -= HOUR) {
      Collections.shuffle(names, random);
      int fault = random.nextInt(3);
      switch (fault) {
        case 0 -> cluster.isolated = names.get(2);
        case 1 -> cluster.stop(names.get(2));
        default -> cluster.wipe(names.get(2));
      }
      for (int from = ago; from > ago - HOUR; from -= 200) {
        write(names.get(random.nextInt(fault == 0 ? 3 : 2)), from, from - 200);
      }
      cutBlocks(cluster.get(names.getFirst()).store());
      cluster.isolated = "";
      if (fault > 0) {
        cluster.start(names.get(2));
      }
      awaitEqual();
    }
  }

  @Test
  void aMemberWithoutRoomForAPeersSeriesIsIncompleteUntilItHasCopiedThem() throws Exception {
    MemoryPool small = cluster.get("c").series();
    small.add("other", 2 * small.limit());
    write("a", 900, 600);
    eventually(() -> assertThat(completeSince("c")).isEqualTo(SampleCoverage.OVER_CAPACITY));
    assertThat(completeSince("a")).isEqualTo(SampleCoverage.ALL);

    small.add("other", -2 * small.limit());
    awaitEqual();
  }

  private double unreplicated(String member) {
    return cluster.get(member).count("unreplicated_writes");
  }

  @Test
  void aWriteWithoutALivePeerIsCountedEvenAfterARestart() throws Exception {
    write("a", 900, 600);
    awaitEqual();
    assertThat(unreplicated("a")).isZero();
    cluster.stop("b");
    cluster.stop("c");
    write("a", 600, 300);
    assertThat(unreplicated("a")).isEqualTo(1);
    cluster.stop("a");
    cluster.start("a");
    write("a", 300, 0);
    assertThat(unreplicated("a")).isEqualTo(1);
  }

  @Test
  void aMemberThatNeverHadAPeerCountsNoWrite() throws Exception {
    cluster.close();
    cluster.start("alone");
    write("alone", 300, 0);
    assertThat(unreplicated("alone")).isZero();
  }

  @Test
  void aPeerWithoutRoomForASeriesIsNoSecondCopy() throws Exception {
    cluster.stop("b");
    MemoryPool small = cluster.get("c").series();
    small.add("other", 2 * small.limit());
    write("a", 900, 600);
    assertThat(unreplicated("a")).isEqualTo(1);

    small.add("other", -2 * small.limit());
    awaitEqual();
    write("a", 600, 300);
    assertThat(unreplicated("a")).isEqualTo(1);
  }

  @Test
  void aMemberWithRejectedSeriesRepeatsACopyOnlyOnceTheyFit() throws Exception {
    var progress = new CopyProgress(new StateFile(folder.resolve("progress")), reference);
    var beforeRejection = new Cursor(7, 1_000, 1);
    var later = new Cursor(7, 90_000, 90);
    progress.advance(Map.of("a", beforeRejection), /* hasAllSeries= */ true);

    progress.advance(Map.of("a", later, "b", later), /* hasAllSeries= */ false);
    assertThat(progress.cursor("a")).isEqualTo(later);
    assertThat(progress.cursors())
        .as("what is saved, and offered to peers")
        .isEqualTo(Map.of("a", beforeRejection));

    progress.includeRejected();
    assertThat(progress.cursor("a")).isEqualTo(beforeRejection);
    assertThat(progress.cursor("b")).isEqualTo(Cursor.NONE);
  }

  @Test
  void aPollOfTheLastReleaseAcknowledgesEverything() throws Exception {
    var released = new ByteOut(32).text("b").u64(7).uvarint(42).u8(1);
    assertThat(Protocol.Poll.read(new ByteIn(released.toBytes())))
        .isEqualTo(new Protocol.Poll("b", 7, 42, true, 0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUnreadableBlockStaysMissingUntilAnotherPeerHasIt(boolean fileIsGone) throws Exception {
    stopAndWriteBlocks(9 * HOUR, 0);
    cluster.start("a", "b", "c");
    awaitEqual();
    cluster.stop("b");
    cluster.wipe("c");
    var damaged = cluster.get("a").store().replica().blocks().getLast();
    Files.delete(damaged.folder().resolve("index"));
    if (!fileIsGone) {
      Files.writeString(damaged.folder().resolve("index"), "damaged");
    }
    cluster.start("c");
    eventually(() -> {
      assertThat(cluster.get("c").store().blocks())
          .hasSize(cluster.get("a").store().blocks().size() - 1);
      assertThat(cluster.get("c").count("unreadable_blocks")).isEqualTo(fileIsGone ? 0 : 1);
      assertThat(completeSince("c")).isEqualTo(damaged.meta().maxTime());
    });

    cluster.start("b");
    awaitEqual();
  }

  @Test
  void aFloodThatAllMembersRejectLeavesThemComplete() throws Exception {
    for (int batch = 0; batch < 90; batch++) {
      var samples = new ArrayList<Sample>();
      for (int i = 0; i < 100; i++) {
        samples.add(new Sample(Labels.of("__name__", "flood", "id", batch + "-" + i), at(0), 1));
      }
      var rejected = cluster.get(List.of("a", "b", "c").get(batch % 3)).store().append(samples);
      rejected.forEach(each -> samples.remove(each.sample()));
      reference.append(samples);
      for (String member : List.of("a", "b", "c")) {
        eventually(() ->
            assertThat(cluster.get(member).store().seriesCount())
                .isGreaterThan(reference.seriesCount() - 300));
      }
    }

    assertThat(reference.seriesCount()).isLessThan(7_000);
    awaitEqual();
  }
}
