package tocsin.layout;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.labels.Labels;

/// Counts many alerts by the label that divides them best: `120 in eu-west-1, 52 in us-east-1`.
///
/// @param parts the label's commonest values, largest first
record Breakdown(String label, List<Part> parts, int total) {
  /// Fewer alerts are read faster than their counts.
  private static final int MIN_ALERTS = 10;

  private static final int MAX_PARTS = 5;
  private static final int MAX_VALUE = 44;

  record Part(String value, int count) {}

  /// Empty for a few alerts, or if each label is either shared or has too many values.
  static Optional<Breakdown> of(List<Entry> entries) {
    if (entries.size() < MIN_ALERTS) {
      return Optional.empty();
    }
    var counts = new TreeMap<String, Map<String, Integer>>();
    for (Entry entry : entries) {
      entry
          .labels()
          .forEachLabel((name, value) ->
              counts.computeIfAbsent(name, _ -> new TreeMap<>()).merge(value, 1, Integer::sum));
    }
    return counts.entrySet().stream()
        .filter(each -> each.getValue().size() > 1)
        .filter(each -> each.getValue().size() <= entries.size() / 2)
        .map(each -> new Breakdown(each.getKey(), commonest(each.getValue()), entries.size()))
        .filter(each -> each.named() >= entries.size() / 4)
        .max(Comparator.comparingDouble(Breakdown::information));
  }

  private static List<Part> commonest(Map<String, Integer> counts) {
    return counts.entrySet().stream()
        .map(each -> new Part(each.getKey(), each.getValue()))
        .sorted(Comparator.comparingInt(Part::count).reversed())
        .limit(MAX_PARTS)
        .toList();
  }

  /// How many alerts the parts have.
  private int named() {
    return parts.stream().mapToInt(Part::count).sum();
  }

  /// The entropy of the named parts. It is low if one value has nearly all alerts, and also if the
  /// named values have only a few.
  private double information() {
    return parts.stream()
        .mapToDouble(part -> part.count() * Math.log((double) total / part.count()))
        .sum();
  }

  /// All parts, after the label's name.
  String line() {
    int others = total - named();
    return "By "
        + Lines.one(label, MAX_VALUE)
        + ": "
        + largest(MAX_PARTS)
        + (others == 0 ? "" : ", " + others + " elsewhere");
  }

  /// The first few parts.
  String largest(int count) {
    String link = label.equals(Labels.ALERT_NAME) || label.equals("severity") ? " " : " in ";
    return parts.stream()
        .limit(count)
        .map(part -> part.count() + link + Lines.one(part.value(), MAX_VALUE))
        .collect(Collectors.joining(", "));
  }
}
