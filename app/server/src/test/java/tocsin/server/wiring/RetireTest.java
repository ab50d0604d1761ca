package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// `tocsin retire` on a whole member.
@Tag("long")
final class RetireTest {
  private static final String PROBLEMS = "/api/tocsin/v1/problems";

  @Test
  void theCommandThatAProblemNamesEndsItOnce(@TempDir Path root) throws Throwable {
    Path rules =
        Files.writeString(
            root.resolve("rules.yml"),
            "groups: [{name: a, interval: 1s, rules: [{record: a, expr: vector(1)}]}]");
    try (var site = new Installation(root)) {
      Endpoint member = site.tocsin("data", "--rules=" + rules);
      eventually(
          () -> assertThat(member.json("/api/v1/query?query=a").at("/data/result")).isNotEmpty());
      Files.writeString(rules, "groups: []");
      member.send("POST", "/-/reload", "");
      eventually(() -> assertThat(member.get(PROBLEMS)).contains("rules_removed"));
      String id = member.json(PROBLEMS).findPath("id").asText();
      assertThat(member.get(PROBLEMS)).contains("`tocsin retire " + id + "`");
      assertThat(member.get("/banner")).contains("value=\"" + id + "\">Retire");

      String url = "--alertmanager.url=" + member.url();
      assertThat(Cli.runSilently("retire", "mistyped", url)).isEqualTo(1);
      assertThat(Cli.runSilently("retire", id, url)).isZero();
      assertThat(member.get(PROBLEMS)).doesNotContain("rules_removed");
      assertThat(Cli.runSilently("retire", id, url)).isEqualTo(1);
    }
  }
}
