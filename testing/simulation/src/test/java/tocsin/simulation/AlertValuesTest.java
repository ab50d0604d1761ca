package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupView;
import tocsin.rules.SampleSink.Sample;

/// The values and annotations of alerts, as the members that do not own their group show them.
@Tag("long")
final class AlertValuesTest {
  private static final String RULES =
      """
      groups:
        - name: queues
          interval: 2s
          rules:
            - {alert: Long, expr: depth > 10, for: 1h, annotations: {text: 'pending {{ $value }}'}}
            - {alert: Long, expr: 2 * depth > 10, annotations: {text: 'firing {{ $value }}'}}
      """;

  private final SplittableRandom random = new SplittableRandom(1);
  private final SimCluster cluster = new SimCluster(random.split(), 3);
  private final SimSender sender = new SimSender(cluster, random.split());

  @BeforeEach
  void start() {
    cluster.setup.configuration =
        SimSetup.configuration("{route: {receiver: r}, receivers: [{name: r}]}", "{}", RULES);
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(30));
    write(11);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void everyMemberShowsThoseOfTheLastEvaluation() {
    for (int depth : List.of(500, 11, 600)) {
      write(depth);
      for (String member : cluster.names()) {
        assertThat(shownBy(member)).as(member).isEqualTo(alertsFor(depth));
      }
    }
  }

  @Test
  void withoutAnAnswerAReaderGetsTheReplicatedOnesAfterASecond() {
    write(500);
    String owner = groupOn("a").owner().orElseThrow().member();
    String reader = owner.equals("a") ? "b" : "a";
    cluster.isolate(owner);
    Instant asked = cluster.time.now();

    assertThat(shownBy(reader)).isEqualTo(alertsFor(11));
    assertThat(cluster.time.now()).isBefore(asked.plusMillis(1_200));
  }

  private void write(int depth) {
    Instant now = cluster.time.now();
    sender.send(
        now, List.of(new Sample(Labels.of("__name__", "depth"), now.toEpochMilli(), depth)));
    cluster.time.advance(Duration.ofSeconds(5));
  }

  private static List<String> alertsFor(int depth) {
    return List.of(depth + ": pending " + depth, 2 * depth + ": firing " + 2 * depth);
  }

  private RuleGroupView groupOn(String name) {
    return cluster
        .ask(name, member -> member.rules().withCurrentValues(member.rules().groups()))
        .getFirst();
  }

  private List<String> shownBy(String member) {
    return groupOn(member).rules().stream()
        .flatMap(rule -> rule.alerts().stream())
        .map(alert -> (int) alert.value() + ": " + alert.annotations().get("text"))
        .toList();
  }
}
