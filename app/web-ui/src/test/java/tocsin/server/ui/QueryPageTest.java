package tocsin.server.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.server.fixture.VirtualMember;

class QueryPageTest {
  private final Site site = new Site();
  private final FakeQueries queries = site.queries;

  @BeforeEach
  void start() throws Exception {
    site.start();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void opensLinksMadeForPrometheus() throws Exception {
    queries.add(Labels.of("__name__", "up", "job", "<b>"), "1.5");
    assertThat(site.get("/query?g0.expr=up&g0.tab=table").body())
        .contains("<code>1.5</code>", "&lt;b&gt;")
        .doesNotContain("data-plot");
    assertThat(
            site.get("/graph?g0.expr=up&g0.tab=0&g0.range_input=30m&g0.end_input=2026-01-02+03:04")
                .body())
        .contains("[[1000,1.5]]", "2026-01-02T03:04:00Z");
    assertThat(queries.received)
        .containsExactly(
            "up @ " + VirtualMember.NOW,
            "up 2026-01-02T02:34:00Z to 2026-01-02T03:04:00Z each PT7S");
  }

  @Test
  void selectsTheAlertsSeriesBeforeLimitingTheLines() throws Exception {
    for (int i = 0; i < 150; i++) {
      queries.add(Labels.of("instance", "host" + i), "+Inf");
    }
    String graph = "/graph?g0.expr=up&g0.tab=0";
    assertThat(site.get(graph).body())
        .contains("100 of 150 series", "Inf cannot be drawn")
        .doesNotContain("host149")
        .containsOnlyOnce("Inf");
    assertThat(site.get(graph + "&series=%7Binstance%3D%22host149%22,team%3D%22db%22%7D").body())
        .contains("1 of 150 series")
        .doesNotContain("host0");
  }

  @Test
  void reportsErrors() throws Exception {
    queries.error = "unexpected <eof>";
    assertThat(site.get("/graph?g0.expr=up%2B").body())
        .contains("unexpected &lt;eof&gt;")
        .doesNotContain("No data");
    assertThat(site.get("/graph?g0.expr=up&g0.range_input=soon").body())
        .contains("range: expected a duration");
  }
}
