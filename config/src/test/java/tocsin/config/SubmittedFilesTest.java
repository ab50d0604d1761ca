package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.yaml.Problems;

final class SubmittedFilesTest {
  private static final String RUNNING =
      """
      global: {slack_api_url_file: secret, http_config: {bearer_token_file: secret}}
      templates: ['*.tmpl']
      route: {receiver: a}
      receivers:
      - name: a
        slack_configs: [{channel: c}]
        webhook_configs: [{url: 'http://a/hunter2'}]
      """;

  private final AlertmanagerFile reader = OfflineReader.with(Map.of());
  private final Problems problems = new Problems();

  @TempDir Path folder;
  private AlertmanagerFile.Read running;

  @BeforeEach
  void load() throws IOException {
    Files.writeString(folder.resolve("secret"), "{{ hunter2 }}");
    running =
        reader
            .read(folder.resolve("main.yml"), RUNNING, problems)
            .orElseThrow(() -> new AssertionError(problems.report()));
  }

  private Optional<AlertmanagerFile.Read> submit(String text) {
    return reader.readSubmitted(folder.resolve("main.yml"), text, running.sources(), problems);
  }

  @Test
  void theRunningFileAndItsRedactedFormCanBeSubmitted() {
    assertThat(submit(RUNNING.replace("*.tmpl", "./*.tmpl"))).as(problems::report).isPresent();
    assertThat(running.printed()).doesNotContain("hunter2");
    assertThat(submit(running.printed())).as(problems::report).isPresent();
  }

  @Test
  void labelsAndDetailsAreNotFiles() {
    String text =
        """
        route: {receiver: a, routes: [{match: {log_file: x}}]}
        receivers:
        - name: a
          pagerduty_configs: [{routing_key: k, details: {log_file: x, files: y}}]
          email_configs: [{to: a@b, from: a@b, smarthost: 'a:25', headers: {files: x}}]
        """;
    assertThat(submit(text)).as(problems::report).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "templates: [secret]",
        "templates: ['s*']",
        "global: {slack_api_url_file: other}",
        "global: {http_config: {tls_config: {ca_file: secret}}}",
        "global: {smtp_tls_config: {cert_file: secret, key_file: secret}}",
        "global: {http_config: {http_headers: {details: {files: [secret]}}}}",
        "tracing: {endpoint: 'a:1', headers: {labels: {files: [secret]}}}"
      })
  void otherFilesAreNotOpened(String section) {
    assertThat(submit("route: {receiver: a}\nreceivers: [{name: a}]\n" + section)).isEmpty();
    assertThat(problems.all())
        .isNotEmpty()
        .allMatch(problem ->
            problem.line() == 3
                && problem.message().contains("as the running configuration uses it"));
  }
}
