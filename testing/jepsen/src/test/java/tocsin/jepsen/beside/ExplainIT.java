package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;

/// Runs explain, history, noise and replay as real commands against a real member.
@Tag("long")
@Jvms(2)
class ExplainIT {
  private static final String CONFIG =
      """
      route: {receiver: pager, group_wait: 0s, group_by: [alertname]}
      receivers: [{name: pager, webhook_configs: [{url: SINK}]}]
      """;

  @TempDir private Path folder;

  private static Commands.Outcome run(String command, SingleMember member, String... words) {
    var line = new ArrayList<>(Launcher.command());
    line.addAll(List.of(command, "--alertmanager.url=" + member.uri("")));
    line.addAll(List.of(words));
    return Commands.run(line);
  }

  private static void post(SingleMember member, String alert) throws Exception {
    Http.post(member.uri("/api/v2/alerts"), "[" + alert + "]").required();
  }

  @Test
  void theCommandsReportWhatWasSent() throws Exception {
    try (var member = new SingleMember(folder, CONFIG)) {
      post(member, "{\"labels\":{\"alertname\":\"Down\",\"instance\":\"n1\"}}");
      post(member, "{\"labels\":{\"alertname\":\"Slow\"}}");
      member.until("both notifications", sent -> sent.size() == 2);
      assertThat(run("explain", member, "Down").output())
          .contains("firing since ")
          .contains("instance=\"n1\"")
          .containsPattern("pager/webhook\\[0]: Sent to pager at .*; will repeat")
          .containsPattern("(?s)received .*delivered")
          .doesNotContain("Slow");

      String ended = "{\"labels\":{\"alertname\":\"Slow\"},\"endsAt\":\"2020-01-01T00:00:00Z\"}";
      post(member, ended);
      assertThat(run("explain", member, "alertname=Slow").output()).contains("resolved since ");
      assertThat(run("explain", member, "Dwon").complaints()).contains("Did you mean Down?");
      assertThat(run("history", member, "Down", "--event=delivered", "--since=1h").output())
          .containsPattern("delivered +Down n1 +pager/webhook");
      assertThat(run("noise", member).output())
          .startsWith("2 notifications")
          .contains("/rules/replay?rule=Down");

      Path rules =
          Files.writeString(
              folder.resolve("typo.yml"),
              "groups: [{name: g, rules: [{alert: A, expr: typo > 0}]}]");
      Path empty = Files.createDirectory(folder.resolve("empty"));
      assertThat(
              run("replay", member, "--strict", "--from=1h", "--rules=" + rules, "--data=" + empty)
                  .status())
          .isEqualTo(3);
    }
  }
}
