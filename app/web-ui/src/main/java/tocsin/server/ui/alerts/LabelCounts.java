package tocsin.server.ui.alerts;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Ordering;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tocsin.alert.Severity;
import tocsin.labels.Matcher;

/// How many alerts have each label value.
final class LabelCounts {
  private static final int MAX_FACETS = 8;
  private static final int MAX_FACET_VALUES = 5;
  private static final int MAX_NAMES = 1_000;

  /// A label with this many values gets no counts: they cost the most and say the least.
  private static final int MAX_VALUES = 5_000;

  private static final String SEVERITY = "severity";
  static final Comparator<Multiset.Entry<String>> FREQUENT_FIRST =
      Comparator.<Multiset.Entry<String>>comparingInt(entry -> -entry.getCount())
          .thenComparing(Multiset.Entry::getElement);

  private final Map<String, Multiset<String>> byName = new HashMap<>();

  LabelCounts(List<ListedAlert> alerts) {
    alerts.forEach(alert -> alert.labels().forEachLabel(this::count));
  }

  private void count(String name, String value) {
    Multiset<String> values = byName.computeIfAbsent(name, _ -> HashMultiset.create());
    if (isCounted(values)) {
      values.add(value);
    }
  }

  private static boolean isCounted(Multiset<String> values) {
    return values.elementSet().size() < MAX_VALUES;
  }

  /// A label with its most frequent values.
  ///
  /// @param more the number of other values; empty for none
  record Facet(String label, String groupHref, List<FacetValue> values, String more) {}

  /// A value whose link adds it to the search, or removes it if it is `selected`.
  record FacetValue(String content, int count, String tone, boolean selected, String href) {}

  List<String> names() {
    return byName.keySet().stream().sorted().limit(MAX_NAMES).toList();
  }

  /// Severity, then the labels that most alerts have, then those with the fewest values.
  List<Facet> facets(AlertQuery query) {
    return byName.entrySet().stream()
        .filter(label -> isCounted(label.getValue()))
        .sorted(
            Comparator.comparing(
                    (Map.Entry<String, Multiset<String>> label) -> !label.getKey().equals(SEVERITY))
                .thenComparingInt(label -> -label.getValue().size())
                .thenComparingInt(label -> label.getValue().elementSet().size())
                .thenComparing(Map.Entry::getKey))
        .limit(MAX_FACETS)
        .map(label -> facet(label.getKey(), label.getValue(), query))
        .toList();
  }

  private static Facet facet(String name, Multiset<String> counts, AlertQuery query) {
    Function<Multiset.Entry<String>, Severity> severity =
        name.equals(SEVERITY) ? entry -> Severity.of(entry.getElement()) : _ -> Severity.OTHER;
    var values = new ArrayList<FacetValue>();
    for (var entry :
        Ordering.from(
                Comparator.comparingInt((Multiset.Entry<String> entry) ->
                        name.equals(SEVERITY) ? Severity.rank(entry.getElement()) : 0)
                    .thenComparing(FREQUENT_FIRST))
            .leastOf(counts.entrySet(), MAX_FACET_VALUES)) {
      Matcher matcher = Matcher.equal(name, entry.getElement());
      values.add(
          new FacetValue(
              entry.getElement(),
              entry.getCount(),
              severity.apply(entry).style(),
              query.hasTerm(matcher),
              query.toggleTerm(matcher).href()));
    }
    int more = counts.elementSet().size() - values.size();
    return new Facet(
        name,
        query.select("group", name).with("view", "").href(),
        values,
        more == 0 ? "" : String.valueOf(more));
  }
}
