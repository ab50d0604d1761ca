package tocsin.server.ui.silences;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Seeded.forAll;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.page.TypedMatchers;

class SilencePlanTest {
  private static final List<String> VALUES = List.of("", "a.b", "axb", "a|\"b\\", "{x, y}\nz");

  private record Selection(List<Labels> all, List<Labels> selected) {}

  private static Selection selection(RandomGenerator random) {
    Supplier<String> value = () -> VALUES.get(random.nextInt(VALUES.size()));
    List<Labels> all =
        Stream.generate(() ->
                Labels.of("alertname", value.get(), "a", value.get(), "b", value.get(), "job", "x"))
            .limit(30)
            .distinct()
            .toList();
    var selected = new ArrayList<Labels>();
    for (Labels alert : all) {
      if (random.nextBoolean()) {
        selected.add(alert);
      }
    }
    return new Selection(all, selected);
  }

  @Test
  void matchesExactlyTheSelectionAfterPassingThroughTheForm() {
    forAll(
        100, draw -> selection(draw.random()), each -> assertCovers(each.selected(), each.all()));
  }

  private static void assertCovers(List<Labels> selected, List<Labels> all) {
    var parser = new TypedMatchers(new MatcherParser(MatcherParser.Mode.FALLBACK, "test")::list);
    var silences =
        SilencePlan.cover(selected, all).orElseThrow().stream()
            .map(AlertQuery::text)
            .map(parser)
            .toList();
    assertThat(all)
        .filteredOn(labels -> silences.stream().anyMatch(each -> Matcher.all(each, labels)))
        .isEqualTo(selected);
  }

  @Test
  void refusesASelectionThatNeedsTooManySilences() {
    List<Labels> alerts =
        IntStream.rangeClosed(0, SilencePlan.MAX_SILENCES)
            .mapToObj(i -> Labels.of("alertname", "A" + i))
            .toList();
    assertThat(SilencePlan.cover(alerts, alerts)).isEmpty();
  }
}
