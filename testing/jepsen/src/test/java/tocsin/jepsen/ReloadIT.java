package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.beside.SingleMember;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;

/// Reloads repeatedly while alerts arrive. No page is repeated or lost, and a rerouted alert
/// reaches its new receiver.
@Tag("long")
@Jvms(1)
class ReloadIT {
  private static final int STEADY = 100;
  private static final int RELOADS = 12;

  private @TempDir Path folder;

  /// @param more changes a route that matches nothing
  /// @param mover the receiver of the team `moves`
  private static String config(int more, String mover) {
    return """
    route:
      receiver: steady
      group_by: [alertname]
      group_wait: 1s
      group_interval: 2s
      repeat_interval: 1h
      routes:
      - matchers: [team=moves]
        receiver: %s
      - matchers: ['never="%d"']
        receiver: steady
    receivers:
    - name: steady
      webhook_configs: [{url: 'SINK'}]
    - name: before
      webhook_configs: [{url: 'SINK'}]
    - name: after
      webhook_configs: [{url: 'SINK'}]
    """
        .formatted(mover, more);
  }

  @Test
  void noPageIsRepeatedOrLost() throws IOException, InterruptedException {
    try (var member = new SingleMember(folder, config(0, "before"))) {
      var steady = new ArrayList<String>();
      for (int i = 0; i < STEADY; i++) {
        steady.add(alert("Steady" + i, "x", ""));
      }
      steady.add(alert("Moves", "moves", ""));
      post(member, steady);
      member.until("all are delivered", notifications -> notifications.size() == STEADY + 1);
      var over = new AtomicBoolean();
      Thread load =
          Thread.ofVirtual()
              .start(() -> {
                while (!over.get()) {
                  post(member, steady);
                }
              });
      for (int i = 1; i <= RELOADS; i++) {
        post(member, List.of(alert("New" + i, "x", "")));
        member.reload(config(i, i < RELOADS ? "before" : "after"));
        Waiting.pause(Duration.ofMillis(300));
      }
      member.until(
          "the new ones are delivered",
          notifications -> notifications.size() == STEADY + RELOADS + 2);
      Waiting.pause(Duration.ofSeconds(3));
      over.set(true);
      load.join();
      assertThat(member.notifications().values())
          .allMatch(notifications -> notifications.size() == 1);
      resolutionsAreSentOnce(member);
    }
  }

  private static void resolutionsAreSentOnce(SingleMember member) throws IOException {
    post(member, List.of(alert("Steady7", "x", ",\"endsAt\":\"2026-01-01T00:00:00Z\"")));
    member.reload(config(99, "after"));
    member.until(
        "the resolution is delivered",
        notifications ->
            notifications.values().stream().filter(group -> group.size() == 2).count() == 1);
    Waiting.pause(Duration.ofSeconds(3));
    Map<String, List<String>> notifications = member.notifications();
    assertThat(notifications.get("steady {}:{alertname=\"Steady7\"}"))
        .hasSize(2)
        .last()
        .asString()
        .startsWith("resolved");
    assertThat(notifications.values().stream().mapToInt(List::size).sum())
        .isEqualTo(notifications.size() + 1);
  }

  private static String alert(String name, String team, String more) {
    return "{\"labels\":{\"alertname\":\"%s\",\"team\":\"%s\"}%s}".formatted(name, team, more);
  }

  private static void post(SingleMember member, List<String> alerts) {
    Http.post(member.uri("/api/v2/alerts"), "[" + String.join(",", alerts) + "]").required();
  }
}
