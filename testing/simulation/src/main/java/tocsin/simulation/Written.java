package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink;
import tocsin.testkit.SimLoop;

/// A shared storage for rule results. It keeps the first value for each series and time, and
/// reports a different second one as a conflict.
final class Written implements SampleSink {
  /// The metric of the rule that reloads edit. It is not compared.
  static final String EDITED = "edited";

  private static final String LAPSED = "missing \\{__name__=\"ALERTS.*: stale";

  private final SimLoop loop;
  private final Map<Labels, TreeMap<Long, Double>> series = new HashMap<>();
  private @Nullable String conflict;
  private Duration latest = Duration.ZERO;

  Written(SimLoop loop) {
    this.loop = loop;
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public List<Refused> append(List<Sample> samples) {
    samples.forEach(this::append);
    return List.of();
  }

  private void append(Sample sample) {
    if (sample.labels().get(Labels.METRIC_NAME).equals(EDITED)) {
      return;
    }
    TreeMap<Long, Double> known = series.computeIfAbsent(sample.labels(), _ -> new TreeMap<>());
    @Nullable Double before = known.putIfAbsent(sample.timestampMillis(), sample.value());
    if (before == null) {
      Instant due = Instant.ofEpochMilli(sample.timestampMillis());
      Duration late = Duration.between(due, loop.now());
      latest = late.compareTo(latest) > 0 ? late : latest;
    } else if (!same(before, sample.value()) && conflict == null) {
      conflict =
          "%s at %s is %s and %s"
              .formatted(
                  sample.labels(),
                  Instant.ofEpochMilli(sample.timestampMillis()),
                  text(before),
                  text(sample.value()));
    }
  }

  private static boolean same(double a, double b) {
    return Double.doubleToRawLongBits(a) == Double.doubleToRawLongBits(b);
  }

  private static String text(double value) {
    return StaleMarker.is(value) ? "stale" : String.valueOf(value);
  }

  /// The longest delay between a sample's timestamp and its write.
  Duration latest() {
    return latest;
  }

  /// Two results for one series and time; null for none.
  @Nullable String conflict() {
    return conflict;
  }

  long size() {
    return series.values().stream().mapToLong(Map::size).sum();
  }

  /// The first difference from another storage in a time range, or null.
  ///
  /// @param deaths whether members crashed, which can lose the stale marker of an alert series
  @Nullable String difference(Written other, Instant from, Instant to, boolean deaths) {
    var differences = new TreeMap<Long, String>();
    compare(other, from, to, "missing", differences);
    differences.values().removeIf(each -> deaths && each.matches(LAPSED));
    other.compare(this, from, to, "too many", differences);
    differences.keySet().removeIf(at -> other.endsAgain(this, at));
    return differences.isEmpty()
        ? null
        : differences.size() + " times, first " + differences.firstEntry().getValue();
  }

  /// Whether the only differences at a time are redundant stale markers, which queries cannot see.
  private boolean endsAgain(Written wanted, long at) {
    var all = new HashSet<>(series.keySet());
    all.addAll(wanted.series.keySet());
    return all.stream()
        .allMatch(labels -> {
          @Nullable Double got = series.getOrDefault(labels, new TreeMap<>()).get(at);
          @Nullable Double due = wanted.series.getOrDefault(labels, new TreeMap<>()).get(at);
          if (got == null || due == null) {
            return due == null
                && (got == null || (StaleMarker.is(got) && !wanted.isLiveBefore(labels, at)));
          }
          return same(got, due);
        });
  }

  private boolean isLiveBefore(Labels labels, long at) {
    Map.Entry<Long, Double> before = series.getOrDefault(labels, new TreeMap<>()).lowerEntry(at);
    return before != null && !StaleMarker.is(before.getValue());
  }

  private void compare(
      Written other, Instant from, Instant to, String text, Map<Long, String> into) {
    series.forEach((labels, samples) -> {
      Map<Long, Double> theirs = other.series.getOrDefault(labels, new TreeMap<>());
      samples
          .subMap(from.toEpochMilli(), to.toEpochMilli())
          .forEach((at, value) -> {
            @Nullable Double got = theirs.get(at);
            if (got == null || !same(got, value)) {
              into.putIfAbsent(
                  at,
                  "%s %s at %s: %s"
                      .formatted(
                          got == null ? text : "another value",
                          labels,
                          Instant.ofEpochMilli(at),
                          text(value)));
            }
          });
    });
  }
}
