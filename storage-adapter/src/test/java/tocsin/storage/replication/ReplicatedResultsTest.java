package tocsin.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.storage.replication.ReplicaCluster.NOW;
import static tocsin.storage.replication.ReplicaCluster.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.local.RecordedArrivals;
import tocsin.storage.local.RecordedArrivals.Late;

/// Corrections of rule results in a cluster, and what members report to their rules.
final class ReplicatedResultsTest {
  private static final long AT = NOW.toEpochMilli() - 60_000;
  private static final Labels ALERTS = Labels.of("__name__", "ALERTS");
  private static final Labels RECORDED = Labels.of("__name__", "job:up:sum");
  private static final Labels UP = Labels.of("__name__", "up");

  @TempDir Path folder;
  private ReplicaCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new ReplicaCluster(folder);
    cluster.start("a", "b");
    cluster.awaitContents(Map.of());
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private SampleSink results(String member) {
    return cluster.get(member).store().own(() -> NOW);
  }

  private RecordedArrivals watch(String member) {
    return new RecordedArrivals(cluster.get(member).store(), NOW.toEpochMilli());
  }

  private static List<Sample> one(Labels series, double value) {
    return List.of(new Sample(series, AT, value));
  }

  private static Map<String, String> contents(Labels series, double value) {
    return Map.of(series.toString(), AT + "=" + value + " ");
  }

  @Test
  void aPeerReportsStreamedSamples() throws Exception {
    RecordedArrivals b = watch("b");
    cluster.get("a").store().append(one(UP, 1));
    eventually(() -> assertThat(b.late).contains(new Late(UP, AT)));
  }

  @Test
  void membersAgreeOnAlertsAfterAPartitionAlthoughTheOwnersValueIsUnchanged() throws Exception {
    RecordedArrivals a = watch("a");
    cluster.isolated = "b";
    results("a").append(one(ALERTS, 1));
    results("b").append(one(ALERTS, 2));
    cluster.isolated = "";
    eventually(() -> assertThat(a.late).contains(new Late(ALERTS, AT)));
    eventually(() -> {
      assertThat(results("a").replace(one(ALERTS, 1))).isEmpty();
      assertThat(cluster.contents("b")).isEqualTo(contents(ALERTS, 1));
    });
    cluster.stop("b");
    cluster.start("b");
    cluster.awaitContents(contents(ALERTS, 1));
  }

  @Test
  void aPeerReportsAReplacementThatChangesItsValue() throws Exception {
    results("a").append(one(ALERTS, 1));
    cluster.awaitContents(contents(ALERTS, 1));
    RecordedArrivals b = watch("b");
    results("a").replace(one(ALERTS, 2));
    cluster.awaitContents(contents(ALERTS, 2));
    eventually(() -> assertThat(b.late).contains(new Late(ALERTS, AT)));
    assertThat(b.received).isEmpty();
  }

  @Test
  void aReturningMemberGetsTheCorrectionsOfAlertsThatItMissed() throws Exception {
    cluster.start("c");
    results("a").append(one(ALERTS, 1));
    cluster.awaitContents(contents(ALERTS, 1));
    cluster.stop("b");
    results("a").replace(one(ALERTS, 2));
    cluster.awaitContents(contents(ALERTS, 2));

    cluster.start("b");

    cluster.awaitContents(contents(ALERTS, 2));
  }

  @Test
  void theLaterOfTwoOwnersCorrectionsWinsOnAMemberThatGetsItFirst() throws Exception {
    cluster.start("c");
    results("a").append(one(ALERTS, 1));
    cluster.awaitContents(contents(ALERTS, 1));
    cluster.dropped = request -> request.from().equals("c") && request.to().equals("a");
    results("a").replace(one(ALERTS, 2));
    eventually(() -> assertThat(cluster.contents("b")).isEqualTo(contents(ALERTS, 2)));
    results("b").replace(one(ALERTS, 3));
    eventually(() -> assertThat(cluster.contents("c")).isEqualTo(contents(ALERTS, 3)));

    cluster.dropped = _ -> false;

    assertThatAllHaveAfterTheirStreams(3);
  }

  @Test
  void twoOwnersThatCorrectAtOnceAgree() throws Exception {
    results("a").append(one(ALERTS, 1));
    cluster.awaitContents(contents(ALERTS, 1));
    cluster.dropped = _ -> true;
    results("a").replace(one(ALERTS, 2));
    results("b").replace(one(ALERTS, 4));
    results("b").replace(one(ALERTS, 3));

    cluster.dropped = _ -> false;

    assertThatAllHaveAfterTheirStreams(3);
  }

  /// A sample at the end of a stream shows that it has been read.
  private void assertThatAllHaveAfterTheirStreams(double alerts) throws Exception {
    var expected = new HashMap<>(contents(ALERTS, alerts));
    for (String member : List.of("a", "b")) {
      Labels last = Labels.of("__name__", "ALERTS", "of", member);
      results(member).append(one(last, 1));
      expected.putAll(contents(last, 1));
    }
    cluster.awaitContents(expected);
  }

  @Test
  void aNewMemberCopiesCorrectedResultsAndItsOwnWin() throws Exception {
    cluster.wipe("b");
    results("a").append(one(RECORDED, 1));
    results("a").replace(one(RECORDED, 2));
    cluster.start("b");
    cluster.awaitContents(contents(RECORDED, 2));
    assertThat(results("b").append(one(RECORDED, 3))).isEmpty();
    assertThat(cluster.contents("b")).isEqualTo(contents(RECORDED, 3));
  }

  @Test
  void aReturningMemberReportsWhatWasCorrectedMeanwhile() throws Exception {
    results("a").append(one(RECORDED, 1));
    results("b").append(one(RECORDED, 1));
    cluster.stop("b");
    results("a").replace(one(RECORDED, 2));
    cluster.dropped = _ -> true;
    cluster.start("b");
    RecordedArrivals b = watch("b");
    cluster.dropped = _ -> false;
    eventually(() -> assertThat(b.late).contains(new Late(RECORDED, AT)));
    assertThat(b.lateFromSenders).isEmpty();
  }

  @Test
  void aCopiedBlockIsReportedByMetricName() throws Exception {
    cluster.wipe("b");
    long old = AT - Duration.ofHours(4).toMillis();
    var store = cluster.get("a").store();
    store.append(List.of(new Sample(Labels.of("__name__", "old", "id", "1"), old, 1)));
    store.append(one(UP, 1));
    store.maintain(NOW);
    store.maintain(NOW);
    cluster.dropped = _ -> true;
    cluster.start("b");
    RecordedArrivals b = watch("b");
    cluster.dropped = _ -> false;
    var block = store.blocks().getFirst();
    Labels metric = Labels.of("__name__", "old");
    eventually(() ->
        assertThat(b.late)
            .contains(new Late(metric, block.minTime()), new Late(metric, block.maxTime() - 1)));
  }
}
