package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// What a member leaves for the launcher of its next start.
@Tag("long")
class RecordedWorkTest {
  @TempDir Path root;

  @Test
  void rulesFromAReloadCountAtOnce() throws Exception {
    Path rules = Files.writeString(root.resolve("rules.yml"), "groups: []");
    Path marker = root.resolve("data/alive");
    try (var site = new Installation(root)) {
      Endpoint api = site.tocsin("data", "--rules=" + rules);
      eventually(() -> assertThat(marker).content().contains("alerts-only"));

      Files.writeString(rules, "groups: [{name: g, rules: [{record: r, expr: up}]}]");
      api.send("POST", "/-/reload", "");

      // The marker is also renewed every minute.
      eventually(
          Duration.ofSeconds(20),
          () -> assertThat(marker).content().isNotEmpty().doesNotContain("alerts-only"));
    }
  }
}
