package tocsin.storage.head;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.storage.match.ValueTest;

class LabelIndexTest {
  private static final List<String> EXPRESSIONS =
      List.of("", ".*", ".+", "v1", "v1|v2", "v1.*", ".*[0-4]$", "v[12]?", "(v3)?", "x.*");

  /// Some labels have a few values, one has hundreds, and any may be missing.
  private static Labels labels(SplittableRandom random, int number) {
    var labels = new LabelsBuilder().set("__name__", "m" + number % 7);
    if (random.nextInt(4) > 0) {
      labels.set("few", "v" + random.nextInt(4));
    }
    if (random.nextInt(4) > 0) {
      labels.set("many", "v" + number);
    }
    return labels.build();
  }

  private static Matcher matcher(SplittableRandom random) {
    String name = List.of("__name__", "few", "many", "none").get(random.nextInt(4));
    String value = name.equals("__name__") ? "m" + random.nextInt(7) : "v" + random.nextInt(9);
    MatchType type = List.of(MatchType.values()).get(random.nextInt(MatchType.values().length));
    boolean regex = type == MatchType.MATCHES || type == MatchType.NOT_MATCHES;
    return Matcher.promql(
        type, name, regex ? EXPRESSIONS.get(random.nextInt(EXPRESSIONS.size())) : value);
  }

  @Test
  void searchMatchesALinearScan() {
    var random = new SplittableRandom(5);
    var index = new LabelIndex();
    var all = new ArrayList<Labels>();
    for (int i = 0; i < 400; i++) {
      Labels labels = labels(random, i);
      if (!all.contains(labels)) {
        all.add(labels);
        index.add(labels, labels.hashCode(), _ -> {});
      }
    }
    for (int round = 0; round < 5_000; round++) {
      var matchers = new ArrayList<Matcher>();
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        matchers.add(matcher(random));
      }
      LabelIndex.Found found =
          index.find(ValueTest.of(matchers), List.of(), CancellationCheck.ENDLESS);
      assertThat(found.series().stream().map(MemSeries::labels))
          .as("%s", matchers)
          .containsExactlyInAnyOrderElementsOf(
              all.stream().filter(labels -> Matcher.all(matchers, labels)).toList());
    }
  }

  private static List<MemSeries> add(
      LabelIndex index, String metric, int count, SplittableRandom random) {
    return random
        .longs(count)
        .mapToObj(id -> index.add(Labels.of("__name__", metric, "id", "v" + id), id, _ -> {}))
        .toList();
  }

  @Test
  void aSelectorFollowsChurn() {
    var random = new SplittableRandom(6);
    var index = new LabelIndex();
    var selector = new HeadSelector(index, List.of(Matcher.equal("__name__", "a")));
    var live = new ArrayList<MemSeries>();
    for (int round = 0; round < 100; round++) {
      live.addAll(add(index, "a", random.nextInt(3) * 10, random));
      add(index, "b", random.nextInt(4) == 0 ? 1_100 : 5, random);
      if (random.nextBoolean()) {
        var dropped = live.stream().filter(_ -> random.nextInt(4) == 0).toList();
        index.drop(dropped);
        live.removeAll(dropped);
      }
      live.sort(Comparator.comparing(MemSeries::labels));

      assertThat(selector.series(CancellationCheck.ENDLESS)).isEqualTo(live);
    }
  }

  @Test
  void aRepeatedSelectorIsNotSortedAgainAndSeesEveryChange() {
    var random = new SplittableRandom(8);
    var index = new LabelIndex();
    var matchers = List.of(Matcher.equal("__name__", "a"));
    var live = new ArrayList<>(add(index, "a", 2_000, random));
    List<MemSeries> first = new HeadSelector(index, matchers).series(CancellationCheck.ENDLESS);
    var work = new LongAdder();
    assertThat(new HeadSelector(index, matchers).series(work::add)).isEqualTo(first);
    assertThat(work.sum()).isLessThan(2L * first.size());

    for (int round = 0; round < 30; round++) {
      live.addAll(add(index, "a", List.of(0, 3, 1_100).get(random.nextInt(3)), random));
      if (random.nextInt(3) == 0) {
        var dropped = Set.copyOf(live.stream().filter(_ -> random.nextInt(4) == 0).toList());
        index.drop(dropped);
        live.removeAll(dropped);
      }
      live.sort(Comparator.comparing(MemSeries::labels));
      assertThat(new HeadSelector(index, matchers).series(CancellationCheck.ENDLESS))
          .isEqualTo(live);
    }
  }

  @Test
  void countsByLabelMatchALinearScan() {
    var random = new SplittableRandom(9);
    var index = new LabelIndex();
    var all = IntStream.range(0, 400).mapToObj(i -> labels(random, i)).distinct().toList();
    all.forEach(labels -> index.add(labels, labels.hashCode(), _ -> {}));
    for (int round = 0; round < 100; round++) {
      List<Matcher> matchers = round == 0 ? List.of() : List.of(matcher(random));
      var matching = all.stream().filter(labels -> Matcher.all(matchers, labels)).toList();
      var expected = new HashMap<String, Integer>();
      matching.forEach(labels ->
          labels.forEachLabel(
              (name, value) -> expected.merge(name + "=" + value, 1, Integer::sum)));
      var counted = new HashMap<String, Integer>();

      int series =
          index.count(
              ValueTest.of(matchers),
              (name, value, count) -> counted.put(name + "=" + value, count));

      assertThat(series).isEqualTo(matching.size());
      assertThat(counted).isEqualTo(expected);
    }
  }

  @Test
  void churnOfOtherMetricsDoesNotSortASelectionAgain() {
    var random = new SplittableRandom(7);
    var index = new LabelIndex();
    add(index, "a", 1_000, random);
    var selector = new HeadSelector(index, List.of(Matcher.equal("__name__", "a")));
    List<MemSeries> first = selector.series(CancellationCheck.ENDLESS);
    index.drop(add(index, "b", 2_000, random).subList(0, 10));

    var work = new LongAdder();
    assertThat(selector.series(work::add)).isSameAs(first);
    assertThat(work.sum()).isLessThan(2L * first.size());
  }
}
