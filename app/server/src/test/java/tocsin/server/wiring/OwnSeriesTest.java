package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
final class OwnSeriesTest {
  @TempDir private Path root;

  @Test
  void aRuleAndItsLinkDoNotSeeTheMembersUpButOtherQueriesDo() throws Exception {
    Path rules =
        Files.writeString(
            root.resolve("rules.yml"),
            "groups: [{name: g, interval: 1s, rules: [{record: a, expr: 'count(up) *"
                + " 4242'}, {record: b, expr: 'count(up{job=\"tocsin\"})'}]}]");
    try (var site = new Installation(root)) {
      Endpoint api = site.tocsin("data", "--rules=" + rules);
      eventually(() -> assertThat(api.get("/api/v1/query?query=b")).contains("\"1\"]"));

      assertThat(api.get("/api/v1/query?query=a")).contains("\"result\":[]");
      assertThat(api.get("/graph?g0.tab=1&g0.expr=count(up)+*+4242")).doesNotContain(">4242<");
      assertThat(api.get("/graph?g0.tab=1&g0.expr=4242+*+count(up)")).contains(">4242<");
    }
  }
}
