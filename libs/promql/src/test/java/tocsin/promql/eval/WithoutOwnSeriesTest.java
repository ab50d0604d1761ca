package tocsin.promql.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.MemorySource;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

final class WithoutOwnSeriesTest {
  private static final Matcher UP = Matcher.equal("__name__", "up");

  private final MemorySource store = new MemorySource();

  private void add(String metric, String job, String instance, double value) {
    store.add(Labels.of("__name__", metric, "job", job, "instance", instance), 1_000, value);
  }

  private List<String> instances(Matcher... matchers) throws SourceException {
    try (SeriesSource.Selector selector = new WithoutOwnSeries(store).prepare(List.of(matchers))) {
      return selector.select(0, 2_000).series().stream()
          .map(each -> each.labels().get("instance"))
          .sorted()
          .toList();
    }
  }

  @Test
  void onlyASelectorThatAsksForThemReadsAMembersSeries() throws SourceException {
    add("up", "node", "host", 1);
    add("up", "tocsin", "member", 1);
    add("tocsin_problems", "tocsin", "member", 0);

    assertThat(instances(UP)).containsExactly("host");
    assertThat(instances(Matcher.promql(MatchType.NOT_EQUAL, "job", ""))).containsExactly("host");
    assertThat(instances(UP, Matcher.equal("job", "tocsin"))).containsExactly("member");
    assertThat(instances(UP, Matcher.promql(MatchType.MATCHES, "job", "node|tocsin")))
        .containsExactly("host", "member");
    assertThat(instances(Matcher.equal("__name__", "tocsin_problems"))).containsExactly("member");
  }

  @Test
  void whatAPrometheusScrapesFromMembersIsItsOwn() throws SourceException {
    add("up", "tocsin", "down", 0);
    add("up", "tocsin", "scraped", 1);
    add("scrape_duration_seconds", "tocsin", "scraped", 1);
    add("up", "tocsin", "member", 1);

    assertThat(instances(UP)).containsExactly("down", "scraped");
  }
}
