package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

/// Alerts are notified and escalated, stay muted for longer than Alertmanager keeps its log, and
/// end one by one while members restart.
@Tag("long")
final class MutedResolutionTest {
  private static final String ROUTES =
      """
      route: {receiver: chat, group_by: [alertname], repeat_interval: 20m}
      inhibit_rules: [{source_matchers: [alertname=Work], target_matchers: [alertname=Down]}]
      receivers:
        - {name: chat, webhook_configs: [{url: 'http://chat'}]}
        - {name: lead, webhook_configs: [{url: 'http://lead'}]}
      """;
  private static final String OWN =
      """
      outbox: {receivers: {chat: {escalations: [{receiver: lead, after: 2m}]}}}
      %s
      """;

  private final SimCluster cluster = new SimCluster(new SplittableRandom(1), 3);
  private final Instant start = cluster.time.now();
  private final List<String> sent = new ArrayList<>();

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whoeverWasNotifiedGetsEachResolutionOnce(boolean isOn) {
    cluster.setup.configuration =
        SimSetup.configuration(
            ROUTES,
            OWN.formatted(isOn ? "" : "messages: {send_resolved_when_muted: false}"),
            "groups: []");
    cluster.setup.deliverTo((_, each) ->
        each.alerts().stream()
            .filter(alert -> alert.name().equals("Down"))
            .forEach(alert ->
                sent.add(
                    each.receiver()
                        + (alert.isResolved(each.now()) ? " -" : " +")
                        + alert.labels().get("host"))));
    cluster.startAll();
    pass(1);
    post("Down", 24, "a", "b");
    assertThat(pass(8)).contains("chat +a", "chat +b", "lead +a", "lead +b");
    post("Work", 24, "any");
    post("Down", 24, "unseen");
    assertThat(pass(70)).isEmpty();
    for (String host : List.of("a", "b")) {
      cluster.crash(host);
      post("Down", 0, host);
      // A message with only the first resolution would say that the group is resolved.
      assertThat(pass(8))
          .containsExactlyInAnyOrderElementsOf(
              isOn && host.equals("b")
                  ? List.of("chat -a", "chat -b", "lead -a", "lead -b")
                  : List.of());
      cluster.startAll();
      assertThat(pass(45)).isEmpty();
    }
    post("Down", 0, "unseen");
    assertThat(pass(8)).isEmpty();
  }

  private List<String> pass(int minutes) {
    sent.clear();
    cluster.time.advance(Duration.ofMinutes(minutes));
    return sent;
  }

  private void post(String name, int hours, String... hosts) {
    for (String host : hosts) {
      var _ =
          cluster
              .live()
              .get("c")
              .post(now ->
                  new Alert(
                      Labels.of("alertname", name, "host", host),
                      Labels.EMPTY,
                      start,
                      now.plus(Duration.ofHours(hours)),
                      now,
                      "",
                      false));
    }
  }
}
