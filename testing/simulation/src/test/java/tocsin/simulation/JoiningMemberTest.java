package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.testkit.Skewed;

/// A member joins while the maps change faster than a message travels.
@Tag("long")
final class JoiningMemberTest {
  private static final String ROUTES =
      """
      route:
        {receiver: pager, group_by: ['...'], group_wait: 0s,
         routes: [{matchers: [alertname=Storm], receiver: nobody, group_by: [alertname]}]}
      receivers: [{name: pager, webhook_configs: [{url: 'http://pager'}]}, {name: nobody}]
      """;

  private final SimCluster cluster = new SimCluster(new SplittableRandom(1), 3);
  private final List<Duration> delays = new ArrayList<>();
  private int posted;
  private int pages;

  @BeforeEach
  void start() {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", "groups: []");
    cluster.setup.replication = Optional.empty();
    cluster.setup.deliverTo((_, sent) ->
        delays.add(Duration.between(sent.alerts().getFirst().startsAt(), cluster.time.now())));
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(10));
    storm(1);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aRestartedMemberDelaysNoPageByASecond() {
    cluster.crash("c");
    cluster.time.advance(Duration.ofSeconds(20));
    cluster.time.after(Duration.ofSeconds(1), () -> cluster.start("c"));
    storm(8);

    assertPagedOnceWithin(Duration.ofSeconds(1));
  }

  @Test
  void norDoesOneThatIsStillReadingItsDisk() {
    cluster.stop("c");
    cluster.time.advance(Duration.ofSeconds(20));
    var _ =
        new Mesh(
            cluster.network.plug("c", new Skewed(cluster.time, Duration.ZERO)),
            cluster.disk("c"),
            MeshTiming.defaults(),
            new PrometheusRegistry(),
            Optional.empty());
    storm(8);

    assertPagedOnceWithin(Duration.ofSeconds(1));
  }

  @Test
  void whatAPeerSentInAPartitionIsNotRepeated() {
    cluster.isolate("c");
    cluster.time.advance(Duration.ofSeconds(20));
    for (int i = 0; i < 600; i++) {
      post("c", "Page");
    }
    cluster.time.advance(Duration.ofSeconds(20));
    cluster.time.after(Duration.ofSeconds(1), cluster::heal);
    storm(8);

    assertPagedOnceWithin(Duration.ofSeconds(3));
  }

  private void assertPagedOnceWithin(Duration limit) {
    cluster.time.advance(Duration.ofSeconds(40));
    assertThat(delays).hasSize(pages).filteredOn(delay -> delay.compareTo(limit) > 0).isEmpty();
  }

  private void storm(int seconds) {
    for (int step = 0; step < 500 * seconds; step++) {
      post(step % 3 == 0 ? "a" : "b", step % 50 == 0 ? "Page" : "Storm");
      cluster.time.advance(Duration.ofMillis(2));
    }
    cluster.time.advance(Duration.ofSeconds(1));
  }

  private void post(String member, String name) {
    pages += name.equals("Page") ? 1 : 0;
    Labels labels = Labels.of("alertname", name, "number", String.valueOf(posted++));
    Instant end = cluster.time.now().plusSeconds(3_600);
    var _ =
        cluster
            .live()
            .get(member)
            .post(now -> new Alert(labels, Labels.EMPTY, now, end, now, "", false));
  }
}
