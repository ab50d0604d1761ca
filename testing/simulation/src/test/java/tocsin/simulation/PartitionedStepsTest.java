package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// The two sides of a partition have different starts for the steps of one alert. The second step
/// is due ten minutes after the first.
final class PartitionedStepsTest {
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: [alertname], group_wait: 10s, group_interval: 30s}
      inhibit_rules: [{source_matchers: [n=cause], target_matchers: [n=1]}]
      receivers:
        - {name: pager, webhook_configs: [{url: 'http://pager'}]}
        - {name: lead, webhook_configs: [{url: 'http://lead'}]}
      """;
  private static final String OWN =
      "outbox: {receivers: {pager: {escalations: [{receiver: lead, after: 10m}]}}}";

  private final SimCluster cluster = new SimCluster(new SplittableRandom(1), 3);
  private final Instant start = cluster.time.now().plusSeconds(30);

  /// The minutes in which the second step was sent.
  private final List<Long> escalated = new ArrayList<>();

  @BeforeEach
  void open() {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, OWN, "groups: []");
    cluster.setup.deliverTo((_, sent) -> {
      if (sent.receiver().equals("lead")) {
        escalated.add(Duration.between(start, cluster.time.now()).toMinutes());
      }
    });
    cluster.startAll();
    passUntil(0);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /// An alert that joins the group on the minority's side gives that side the newest entry.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberThatMissedASilenceBringsNoStepForward(boolean minorityWritesLast) {
    fire("a", "1");
    passUntil(1);
    cluster.isolate("c");
    passUntil(2);
    cluster.live().get("a").silence(Matcher.equal("n", "1"), Duration.ofMinutes(1), () -> {});
    passUntil(5);
    if (minorityWritesLast) {
      fire("c", "2");
    }
    passUntil(6);
    cluster.heal();
    passUntil(14);
    assertThat(escalated).containsExactly(13L);
  }

  @Test
  void aMemberThatMissedAnInhibitionBringsNoStepForward() {
    fire("a", "1");
    passUntil(1);
    cluster.isolate("c");
    passUntil(2);
    Labels cause = Labels.of("alertname", "Cause", "n", "cause");
    var _ =
        cluster
            .live()
            .get("a")
            .post(now -> new Alert(cause, Labels.EMPTY, now, now.plusSeconds(60), now, "", false));
    passUntil(6);
    cluster.heal();
    passUntil(14);

    assertThat(escalated).containsExactly(13L);
  }

  @Test
  void aMemberThatGotTheAlertLateDelaysNoStep() {
    cluster.isolate("c");
    fire("a", "1");
    passUntil(3);
    fire("c", "1");
    passUntil(6);
    cluster.heal();
    passUntil(14);
    assertThat(escalated).containsExactly(10L);
  }

  private void fire(String member, String n) {
    Labels labels = Labels.of("alertname", "Down", "n", n);
    Instant end = start.plus(Duration.ofHours(1));
    var _ =
        cluster
            .live()
            .get(member)
            .post(now -> new Alert(labels, Labels.EMPTY, start, end, now, "", false));
  }

  private void passUntil(int minute) {
    cluster.time.advance(Duration.between(cluster.time.now(), start.plusSeconds(60L * minute)));
  }
}
