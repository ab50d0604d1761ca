package tocsin.storage.head;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.source.Patience;
import tocsin.storage.match.ValueTest;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

class LabelIndexTest {
    private static final List<String> EXPRESSIONS =
            List.of("", ".*", ".+", "v1", "v1|v2", "v1.*", ".*[0-4]$", "v[12]?", "(v3)?", "x.*");

    /// Some labels have a few values, one has hundreds, and any may be missing.
    private static Labels labels(SplittableRandom chance, int number) {
        var labels = new LabelsBuilder().set("__name__", "m" + number % 7);
        if (chance.nextInt(4) > 0) {
            labels.set("few", "v" + chance.nextInt(4));
        }
        if (chance.nextInt(4) > 0) {
            labels.set("many", "v" + number);
        }
        return labels.build();
    }

    private static Matcher matcher(SplittableRandom chance) {
        String name = List.of("__name__", "few", "many", "none").get(chance.nextInt(4));
        String value = name.equals("__name__") ? "m" + chance.nextInt(7) : "v" + chance.nextInt(9);
        MatchType type = List.of(MatchType.values()).get(chance.nextInt(MatchType.values().length));
        boolean regex = type == MatchType.MATCHES || type == MatchType.NOT_MATCHES;
        return Matcher.promql(
                type, name, regex ? EXPRESSIONS.get(chance.nextInt(EXPRESSIONS.size())) : value);
    }

    @Test
    void searchMatchesALinearScan() {
        var chance = new SplittableRandom(5);
        var index = new LabelIndex();
        var all = new ArrayList<Labels>();
        for (int i = 0; i < 400; i++) {
            Labels labels = labels(chance, i);
            if (!all.contains(labels)) {
                all.add(labels);
                index.add(labels, labels.hashCode(), _ -> {});
            }
        }
        for (int round = 0; round < 5_000; round++) {
            var matchers = new ArrayList<Matcher>();
            for (int left = 1 + chance.nextInt(4); left > 0; left--) {
                matchers.add(matcher(chance));
            }
            LabelIndex.Found found = index.find(ValueTest.of(matchers), Patience.ENDLESS);
            assertThat(Arrays.stream(found.series()).map(MemSeries::labels))
                    .as("%s", matchers)
                    .containsExactlyInAnyOrderElementsOf(
                            all.stream().filter(labels -> Matcher.all(matchers, labels)).toList());
        }
    }
}
