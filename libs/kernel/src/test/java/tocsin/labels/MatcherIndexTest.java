package tocsin.labels;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MatcherIndexTest {
  private static final List<String> SYNTAX =
      List.of(
          "a b a b k S ab é 🔔 . .* * + ? *? {2} {0,1} {,} {x} } ] | | ( ( ) ) (?: (?i) (?i: (?P<n> [ab] [^a] []a] [[:alpha:]] [\\]|] \\. \\d \\b \\x61 \\pL \\Qa|\\E ^ $"
              .split(" "));
  private static final List<String> TEXT =
      List.of("a b a b A K \u212A ſ é É 🔔 . 1 ] |".split(" "));

  @Test
  void theCandidatesIncludeEveryMatchInOrder() {
    var random = new Random(1);
    var index = new MatcherIndex<List<Matcher>>();
    var entries = new ArrayList<MatcherIndex.Entry<List<Matcher>>>();
    for (int step = 0; step < 5_000; step++) {
      List<Matcher> added =
          Stream.generate(() -> matcher(random)).limit(1 + random.nextInt(5) / 4).toList();
      entries.add(index.add(added, added));
      if (entries.size() > 100) {
        index.remove(entries.remove(random.nextInt(100)));
      }
      Labels labels = Labels.of("x", join(TEXT, 4, random), "y", join(TEXT, 4, random));
      Predicate<List<Matcher>> matches = each -> Matcher.all(each, labels);
      assertThat(index.candidates(labels).stream().filter(matches).toList())
          .as("%s", labels)
          .isEqualTo(entries.stream().map(MatcherIndex.Entry::item).filter(matches).toList());
      assertThat(index.candidatesSince(index.sequence(), labels)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "host#:.*",
        ".*host#:.*",
        ".+t#:9100",
        "(?i)HOST#:\\d+",
        "^(db|host)#:[0-9]{4}$",
        "db#:.*|host#:.*",
        "host#(:9100)?"
      })
  void commonExpressionsLeaveFewCandidates(String shape) {
    var index =
        MatcherIndex.of(
            IntStream.range(1_000, 1_500).boxed().toList(),
            number ->
                List.of(
                    Matcher.equal("job", "node"),
                    Matcher.of(
                        MatchType.MATCHES, "instance", shape.replace("#", number.toString()))));
    assertThat(index.candidates(Labels.of("job", "node", "instance", "host1234:9100")))
        .contains(1_234)
        .hasSizeLessThan(5);
  }

  private static Matcher matcher(Random random) {
    MatchType type =
        random.nextInt(5) > 0
            ? MatchType.MATCHES
            : List.of(MatchType.values()).get(random.nextInt(4));
    try {
      return Matcher.of(type, random.nextBoolean() ? "x" : "y", join(SYNTAX, 7, random));
    } catch (IllegalArgumentException _) {
      return matcher(random);
    }
  }

  private static String join(List<String> parts, int bound, Random random) {
    return random
        .ints(random.nextInt(bound), 0, parts.size())
        .mapToObj(parts::get)
        .collect(Collectors.joining());
  }
}
