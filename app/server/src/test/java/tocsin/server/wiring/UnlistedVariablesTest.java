package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
class UnlistedVariablesTest {
  private static final String VALUE = System.getenv("PATH");

  @TempDir Path root;
  private Path own;

  @BeforeEach
  void writeRules() throws IOException {
    own = Files.writeString(root.resolve("tocsin.yml"), "rule_files: [rules.yml]");
    Files.writeString(
        root.resolve("rules.yml"),
        """
        groups:
        - name: g
          interval: 1s
          rules:
          - {alert: Labelled, expr: vector(1), labels: {path: '%{PATH}'}}
          - {alert: Annotated, expr: vector(1), annotations: {hint: 'Set %{PATH}'}}
        """);
  }

  private void listTheVariable() throws IOException {
    Files.writeString(own, "{rule_files: [rules.yml], rule_variables: [PATH]}");
  }

  @Test
  void aRuleFailsByItselfUntilAReloadListsItsVariable() throws Exception {
    try (var site = new Installation(root)) {
      Endpoint api = site.tocsin("data", "--tocsin.config=" + own);

      eventually(() -> assertThat(site.pages()).containsExactly("Annotated firing"));
      assertThat(api.get("/api/v2/alerts")).contains("Set %{PATH}").doesNotContain(VALUE);
      assertThat(api.get("/api/v1/rules")).contains("rule_variables").doesNotContain(VALUE);
      eventually(() -> assertThat(api.get("/api/tocsin/v1/problems")).contains("rule_failing"));

      listTheVariable();
      api.send("POST", "/-/reload", "");
      eventually(() -> assertThat(site.pages()).contains("Labelled firing"));
      assertThat(api.get("/api/v2/alerts")).contains(VALUE);
    }
  }

  @Test
  void aUnitTestGetsTheVariablesThatItsServerLists() throws IOException {
    Path test =
        Files.writeString(
            root.resolve("test.yml"),
            """
            rule_files: [rules.yml]
            tests:
            - alert_rule_test:
              - {eval_time: 1m, alertname: Labelled, exp_alerts: [{exp_labels: {path: '%{PATH}'}}]}
            """);
    String[] command = {"test", "rules", test.toString(), "--tocsin.config=" + own};

    assertThat(Cli.runSilently(command)).isEqualTo(1);
    listTheVariable();
    assertThat(Cli.runSilently(command)).isZero();
  }
}
