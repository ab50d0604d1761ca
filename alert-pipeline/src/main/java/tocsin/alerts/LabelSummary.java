package tocsin.alerts;

import java.util.List;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// A 64-bit Bloom filter of an alert's labels. It lets a filtered listing skip most alerts without
/// reading their labels, which costs six cache misses each.
public final class LabelSummary {
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private LabelSummary() {}

  /// Passes every alert that satisfies the matchers, and some that do not.
  public static Predicate<Tracked> mayMatch(List<Matcher> matchers) {
    long required =
        matchers.stream()
            .filter(matcher -> matcher.type() == MatchType.EQUAL && !matcher.value().isEmpty())
            .mapToLong(matcher -> bits(matcher.name(), matcher.value()))
            .reduce(0, (a, b) -> a | b);
    return alert -> (alert.labelSummary() & required) == required;
  }

  static long of(Labels labels) {
    long summary = 0;
    for (int i = 0; i < labels.size(); i++) {
      summary |= bits(labels.name(i), labels.value(i));
    }
    return summary;
  }

  /// Three bits for each label. A shift uses only the low six bits of its distance.
  private static long bits(String name, String value) {
    long hash = (name.hashCode() * SPREAD + value.hashCode()) * SPREAD;
    return (1L << (hash >>> 58)) | (1L << (hash >>> 52)) | (1L << (hash >>> 46));
  }
}
