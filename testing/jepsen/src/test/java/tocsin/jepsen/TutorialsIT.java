package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Launcher;

/// Follows the tutorials as a reader would: saves their files, runs their commands in one shell,
/// and expects their output. They keep their ports, so they run one at a time.
@Order(Integer.MAX_VALUE - 1)
@Execution(ExecutionMode.SAME_THREAD)
@Jvms(3)
final class TutorialsIT {
  private static final Path DOCS = Path.of(System.getProperty("tocsin.root"), "docs/tutorials");
  private static final Pattern FENCE = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");

  @TempDir Path folder;

  @Test
  @Tag("long")
  void aPageSurvivesTheMemberThatAcceptedIt() throws Exception {
    follow("three-members.md");
  }

  @Test
  @Tag("peers")
  void samplesFromPrometheusLeadToANotification() throws Exception {
    follow("first-rule.md");
  }

  @Test
  @Tag("long")
  void aHandoffPagesTheNextPerson() throws Exception {
    follow("on-call.md");
  }

  @Test
  @Tag("long")
  void anAlertReachesSlackAndAMailbox() throws Exception {
    try (var providers = new SlackAndMailServers()) {
      run(
          Files.readString(DOCS.resolve("slack-and-email.md"))
              .replace("https://hooks.slack.com", providers.slackUrl())
              .replace("smtp.example.org:587", providers.smarthost())
              .replace("smtp_require_tls: true", "smtp_require_tls: false"));
      String title = "[FIRING] BackupFailed on db1";
      assertThat(providers.slackMessages)
          .hasSize(2)
          .last()
          .asString()
          .contains(title, "The nightly backup failed");
      assertThat(providers.smtpLines)
          .contains("RCPT TO:<ops@example.org>")
          .containsOnlyOnce("Subject: " + title);
    }
  }

  private void follow(String page) throws IOException, InterruptedException {
    run(Files.readString(DOCS.resolve(page)));
  }

  private void run(String tutorial) throws IOException, InterruptedException {
    var script = new StringBuilder("trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait' EXIT\n");
    var expected = new ArrayList<String>();
    for (MatchResult block : FENCE.matcher(tutorial).results().toList()) {
      String text = block.group(2);
      switch (block.group(1)) {
        case "yaml" ->
            Files.writeString(
                folder.resolve(text.lines().findFirst().orElseThrow().substring(2)), text);
        case "sh" -> script.append(text);
        default -> expected.add(withoutTimes(text));
      }
    }
    Path output = folder.resolve("output.txt");
    var builder =
        new ProcessBuilder("bash", "-ec", script.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .merge("PATH", installLauncher().toString(), (path, bin) -> bin + ":" + path);
    builder.environment().put("TZ", "UTC");
    Process shell = builder.start();
    if (!shell.waitFor(5, TimeUnit.MINUTES)) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
    assertThat(shell.waitFor()).as(Files.readString(output)).isZero();
    // Tables pad their last column.
    String printed = Files.readString(output).replaceAll("(?m) +$", "");
    assertThat(withoutTimes(printed)).contains(expected);
  }

  /// Masks times, which have a date if they are on another day, and durations.
  private static String withoutTimes(String text) {
    return text.replaceAll(
        "(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\d UTC|\\d+(\\.\\d+)?s\\b", "TIME");
  }

  private Path installLauncher() throws IOException {
    Path bin = Files.createDirectory(folder.resolve("bin"));
    List<String> quoted = Launcher.command().stream().map(word -> "'" + word + "'").toList();
    Path launcher =
        Files.writeString(
            bin.resolve("tocsin"), "#!/bin/sh\nexec " + String.join(" ", quoted) + " \"$@\"\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    return bin;
  }
}
