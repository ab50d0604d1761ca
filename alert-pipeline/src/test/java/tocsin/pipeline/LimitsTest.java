package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilenceRequest;

/// At the limits, new alerts, groups and silences are rejected and existing ones keep working.
class LimitsTest {
  private final World world = new World();

  @Test
  void theAlertLimitRejectsOnlyNewAlerts() {
    world.maxAlerts = 2;
    var a = world.start("a");
    var first =
        a.submit(world.firing("Down", "1"), world.firing("Down", "2"), world.firing("Down", "3"));
    world.advance(15);
    assertThat(first).isCompletedWithValue(1);
    var second =
        a.submit(world.firing("Down", "1"), world.firing("Down", "2"), world.firing("Down", "4"));
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1 +2", "40s pager, some alerts resolved: -1 +2");
    assertThat(second).isCompletedWithValue(1);
    var known = a.submit(world.firing("Down", "2"));
    world.advance(1);
    assertThat(known).isCompletedWithValue(0);
  }

  @Test
  void aFullHeapRejectsOnlyNewAlerts() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"), world.firing("Down", "2"));
    world.advance(15);
    world.heapIsFull = true;
    var full = a.submit(world.firing("Down", "2"), world.firing("Down", "3"));
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    assertThat(full).isCompletedWithValue(1);
    assertThat(a.pipeline.pool().last(world.firing("Down", "3").labels().fingerprintBits()))
        .isNull();
    assertThat(refused(a, "tocsin_alerts_limited")).containsExactly("{} 1.0");
    world.heapIsFull = false;
    var later = a.submit(world.firing("Down", "3"));
    world.advance(30);
    assertThat(later).isCompletedWithValue(0);
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1 +2",
            "40s pager, some alerts resolved: -1 +2",
            "70s pager, new alerts added: +2 +3");
  }

  @Test
  void resolvedAlertsDoNotCountTowardsTheLimit() {
    world.maxAlerts = 2;
    var a = world.start("a");
    a.post(world.firing("Down", "1"), world.firing("Down", "2"), world.firing("Down", "3"));
    world.advance(15);
    a.post(world.resolved("Down", "1"), world.resolved("Down", "2"));
    world.advance(60);
    var next =
        a.submit(world.firing("Slow", "1"), world.firing("Slow", "2"), world.firing("Slow", "3"));
    world.advance(15);
    assertThat(next).isCompletedWithValue(1);
    assertThat(world.sent).last().isEqualTo("85s pager, first notification: +1 +2");
    a.post(world.resolved("Slow", "1"), world.resolved("Slow", "2"));
    world.advance(60);
    var third = a.submit(world.firing("Late", "1"));
    world.advance(1);
    assertThat(third).isCompletedWithValue(0);
  }

  @Test
  void aNameThatIsFullLeavesRoomForOthersAndHasRoomAgainWhenOneEnds() {
    world.alertsPerName = 1;
    var a = world.start("a");
    a.post(world.firing("Down", "1"), world.firing("Down", "2"), world.firing("Slow", "1"));
    world.advance(15);
    a.post(world.resolved("Down", "1"));
    world.advance(1);
    a.post(world.firing("Down", "2"));
    world.advance(30);
    assertThat(world.sent)
        .containsExactlyInAnyOrder(
            "10s pager, first notification: +1",
            "10s pager, first notification: +1",
            "40s pager, new alerts added: -1 +2");
  }

  @Test
  void anAlertThatFindsNoGroupFindsOneWhenThereIsRoom() {
    world.maxGroups = 1;
    var a = world.start("a");
    a.post(world.firing("Down", "1"), world.firing("Slow", "2"));
    world.advance(15);
    a.post(world.resolved("Down", "1"));
    world.advance(90);
    assertThat(world.sent)
        .containsExactly("10s pager, first notification: +1", "40s pager, all alerts resolved: -1");
    a.post(world.firing("Slow", "2"));
    world.advance(15);
    // At once, because it has waited longer than group_wait.
    assertThat(world.sent).last().isEqualTo("105s pager, first notification: +2");
  }

  @Test
  void totalAndPerNameRejectionsAreCountedSeparately() {
    world.maxAlerts = 3;
    world.alertsPerName = 1;
    var a = world.start("a");
    a.post(
        world.firing("Down", "1"),
        world.firing("Down", "2"),
        world.firing("Down", "3"),
        world.firing("Slow", "1"),
        world.firing("Full", "1"),
        world.firing("Late", "1"));
    world.advance(1);
    assertThat(refused(a, "alertmanager_alerts_limited")).containsExactly("{} 2.0");
    assertThat(refused(a, "tocsin_alerts_limited")).containsExactly("{} 1.0");
  }

  @Test
  void rejectionsCanBeCountedByName() {
    world.namesInMetrics = true;
    world.alertsPerName = 1;
    var a = world.start("a");
    a.post(
        world.firing("Down", "1"),
        world.firing("Down", "2"),
        world.firing("Slow", "1"),
        world.firing("Slow", "2"),
        world.firing("Slow", "3"));
    world.advance(1);
    assertThat(refused(a, "alertmanager_alerts_limited"))
        .containsExactlyInAnyOrder("{alertname=\"Down\"} 1.0", "{alertname=\"Slow\"} 2.0");
  }

  @Test
  void namesInMetricsAreLimited() {
    world.namesInMetrics = true;
    world.alertsPerName = 1;
    var a = world.start("a");
    for (int i = 0; i < 1_002; i++) {
      a.post(world.firing("Down" + i, "1"), world.firing("Down" + i, "2"));
      world.advance(1);
    }
    assertThat(refused(a, "alertmanager_alerts_limited"))
        .hasSize(1_001)
        .contains("{alertname=\"Down999\"} 1.0", "{alertname=\"(others)\"} 2.0");
  }

  private static List<String> refused(World.Member member, String metric) {
    return member.metrics.scrape(metric::equals).stream()
        .map(CounterSnapshot.class::cast)
        .flatMap(counter -> counter.getDataPoints().stream())
        .map(point -> point.getLabels() + " " + point.getValue())
        .toList();
  }

  /// Evaluating the expression would block all pages for a minute.
  @Test
  void aSilenceWhoseExpressionIsTooLongForAnAlertDoesNotMuteIt() {
    var a = world.start("a");
    String expression = "(x|xx)*".repeat(500) + "x";
    a.silence(Duration.ofHours(1), Matcher.of(MatchType.MATCHES, "instance", expression));
    a.post(world.firing("Down", "xxx"), world.firing("Down", "x".repeat(20_000)));
    world.advance(15);
    assertThat(world.sent).containsExactly("11s pager, first notification: +" + "x".repeat(20_000));
  }

  @Test
  void anOversizedSilenceIsRejected() {
    var a = world.start("a");
    var wanted =
        new SilenceRequest(
            Optional.empty(),
            List.of(Matcher.equal("alertname", "x".repeat(5 << 20))),
            Optional.empty(),
            world.loop.now().plusSeconds(60),
            "me",
            "quiet",
            Map.of());
    var answers = new ArrayList<SilenceAnswer>();
    a.pipeline.silences().put(wanted).thenAccept(answers::add);
    world.advance(1);
    assertThat(answers.toString()).contains("silence exceeded maximum size: 52429");
    assertThat(a.pipeline.silences().all()).isEmpty();
  }
}
