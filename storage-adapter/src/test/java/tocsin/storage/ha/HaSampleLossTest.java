package tocsin.storage.ha;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.storage.head.RefusedSeriesException;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

/// Deduplication drops only what the elected replica of the same pair has sent.
final class HaSampleLossTest {
  private static final HaSettings SETTINGS =
      new HaSettings("replica", List.of("cluster"), Duration.ofSeconds(30));
  private final SimLoop loop = new SimLoop();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final HaTracker a = start("a", registry);
  private final HaTracker b = start("b", new PrometheusRegistry());

  private HaTracker start(String member, PrometheusRegistry metrics) {
    return new HaTracker(
        SETTINGS, network.start(member), HaTracker.Peers.NONE, loop, _ -> {}, metrics);
  }

  /// Sends one request of series written as `name@cluster`, and returns those that are stored.
  private List<String> send(HaTracker member, String replica, int secondsAgo, String... series)
      throws RefusedSeriesException {
    ReplicaFilter filter = member.timedFilter();
    var stored = new ArrayList<String>();
    for (String each : series) {
      String[] parts = each.split("@");
      var labels = Labels.of("__name__", parts[0], "cluster", parts[1], "replica", replica);
      filter
          .apply(labels, loop.now().minusSeconds(secondsAgo).toEpochMilli())
          .ifPresent(kept -> {
            assertThat(kept.get("replica")).isEmpty();
            stored.add(each);
          });
    }
    loop.advance(Duration.ofMillis(20));
    return stored;
  }

  private boolean stores(HaTracker member, String replica, int secondsAgo)
      throws RefusedSeriesException {
    return !send(member, replica, secondsAgo, "up@eu").isEmpty();
  }

  private void pass(int seconds) {
    loop.advance(Duration.ofSeconds(seconds));
  }

  private Map<String, Double> dropped() {
    var counts = new HashMap<String, Double>();
    for (var metric : registry.scrape()) {
      if (metric instanceof CounterSnapshot counter
          && counter.getMetadata().getName().startsWith("tocsin_ha_dropped_samples")) {
        counter
            .getDataPoints()
            .forEach(point -> counts.put(point.getLabels().get("pair"), point.getValue()));
      }
    }
    return counts;
  }

  @Test
  void aScrapedClusterLabelFollowsTheElectionOfItsSender() throws Exception {
    for (String site : List.of("eu", "us")) {
      assertThat(send(a, site + "-0", 0, "up@" + site, "health@search")).hasSize(2);
      assertThat(send(a, site + "-1", 0, "up@" + site, "health@search")).isEmpty();
    }
    for (String site : List.of("eu", "us")) {
      assertThat(send(a, site + "-1", 0, "health@search")).isEmpty();
      assertThat(send(a, site + "-0", 0, "health@search")).hasSize(1);
    }
    assertThat(dropped()).isEqualTo(Map.of("{cluster=\"eu\"}", 3.0, "{cluster=\"us\"}", 3.0));
  }

  /// With `up`, the scraped label is on an exporter's series; with `load`, on a whole target, or
  /// the senders do not forward `up`.
  @ParameterizedTest
  @ValueSource(strings = {"up health", "up up", "load health"})
  void aScrapedLabelIsRecognisedAtTheStartOfARequest(String names) throws Exception {
    String own = names.split(" ")[0] + "@";
    String scraped = names.split(" ")[1] + "@search";
    for (int round = 0; round < 10; round++) {
      for (String replica : List.of("eu-0", "eu-1", "us-0", "us-1")) {
        List<String> stored = send(a, replica, 0, scraped, own + replica.substring(0, 2));
        if (round > 0) {
          assertThat(stored).as(replica).hasSize(replica.endsWith("0") ? 2 : 0);
        }
      }
      pass(10);
    }
  }

  @Test
  void oneScrapedLabelIsNotTakenForTheSenderOfAnother() throws Exception {
    for (int round = 0; round < 10; round++) {
      for (String replica : List.of("eu-0", "eu-1", "us-0", "us-1", "ap-0", "ap-1")) {
        String site = replica.substring(0, 2);
        String queue = "lag@" + (site.equals("ap") ? site : "queue");
        List<String> stored = send(a, replica, 0, "up@" + site, queue, "health@search");
        assertThat(stored).as(replica).hasSize(replica.endsWith("0") ? 3 : 0);
      }
      pass(10);
    }
  }

  @Test
  void anExportersSeriesAreStoredBeforeAnyRequestShowsTheirSender() throws Exception {
    for (String site : List.of("eu", "us")) {
      send(a, site + "-0", 0, "up@" + site);
      assertThat(send(a, site + "-0", 0, "health@search")).hasSize(1);
    }
  }

  @Test
  void pairsWithTheSameReplicaNamesFailOverSeparately() throws Exception {
    for (int round = 0; round < 10; round++) {
      assertThat(send(a, "0", 0, "up@eu", "health@search")).hasSize(2);
      assertThat(send(a, "1", 0, "up@eu", "health@search")).isEmpty();
      if (round == 0) {
        send(a, "0", 0, "up@us", "health@search");
      }
      assertThat(send(a, "1", 0, "up@us", "health@search")).hasSize(round < 3 ? 0 : 2);
      assertThat(send(a, "1", 0, "health@search")).hasSize(round < 3 ? 0 : 1);
      pass(11);
    }
  }

  @Test
  void eachShardOfTheOperatorIsAPair() throws Exception {
    for (String shard : List.of("k8s", "k8s-shard-1", "k8s-shard-2")) {
      assertThat(stores(a, "prometheus-" + shard + "-0", 0)).isTrue();
      assertThat(stores(b, "prometheus-" + shard + "-1", 0)).isFalse();
    }
  }

  @Test
  void anEarlierVersionsElectionOfAnotherShardIsReplaced() throws Exception {
    Instant now = loop.now();
    var _ =
        network
            .start("old")
            .open(ElectionSchema.MAP, loop)
            .put("{cluster=\"eu\"}", new Election(1, "prometheus-k8s-shard-1-0", now));
    pass(1);
    assertThat(dropped()).containsOnlyKeys("{cluster=\"eu\"}");
    assertThat(stores(a, "prometheus-k8s-0", 0)).isTrue();
  }

  @Test
  void aRestartDoesNotRestartTheTimeout() throws Exception {
    assertThat(stores(a, "0", 0)).isTrue();
    network.crash("a");
    pass(120);
    HaTracker restarted = start("a", new PrometheusRegistry());
    pass(1);
    assertThat(stores(restarted, "1", 115)).isTrue();
  }

  @Test
  void aReplicaThatFallsBehindIsReplacedOnAMemberThatItDoesNotWriteTo() throws Exception {
    for (int lag = 0; lag <= 60; lag += 8) {
      assertThat(stores(a, "0", lag)).as("lag %d", lag).isEqualTo(lag <= 32);
      assertThat(stores(b, "1", 0)).as("lag %d", lag).isEqualTo(lag >= 32);
      pass(14);
    }
  }

  @Test
  void replicasThatLagEquallyKeepTheirElection() throws Exception {
    for (int round = 0; round < 20; round++) {
      assertThat(stores(a, "0", 600)).isTrue();
      assertThat(stores(a, "1", 590)).isFalse();
      pass(10);
    }
  }

  @Test
  void aBacklogThatOvertakesTheElectedOneIsStoredAsWell() throws Exception {
    assertThat(stores(a, "0", 600)).isTrue();
    assertThat(stores(a, "1", 590)).isFalse();
    assertThat(stores(a, "1", 500)).isTrue();
    assertThat(stores(a, "0", 590)).isTrue();
  }

  @Test
  void aSampleFromTheFutureCausesNoFailover() throws Exception {
    assertThat(stores(a, "0", 0)).isTrue();
    assertThat(stores(a, "1", -300)).isFalse();
  }
}
