package tocsin.rules.unittest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.notation.SeriesNotation;
import tocsin.promql.notation.SeriesNotation.Described;
import tocsin.promql.notation.SeriesNotation.Value;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.unittest.RuleTestFile.Test;

/// Supplies a test's input samples step by step.
final class Input {
  private final List<Described> series = new ArrayList<>();
  private final Instant start;
  private final Duration interval;
  private final Optional<String> firstIgnored;
  private int next;

  /// Parses all series.
  ///
  /// @throws IllegalArgumentException if one is invalid
  Input(Test test) {
    start = test.start();
    interval = test.interval();
    List<String> lines =
        test.series().stream()
            .flatMap(one -> (one.series() + " " + one.values() + "\n").lines())
            .map(String::strip)
            .map(line -> line.startsWith("#") ? "" : line)
            .toList();
    // As in promtool, each line is a series, an empty line or a comment ends the input, and a
    // repeated series replaces the earlier one.
    List<String> used = lines.stream().takeWhile(line -> !line.isEmpty()).toList();
    var byLabels = new LinkedHashMap<Labels, Described>();
    used.stream().map(Input::parse).forEach(one -> byLabels.put(one.labels(), one));
    series.addAll(byLabels.values());
    firstIgnored = lines.stream().skip(used.size()).filter(line -> !line.isEmpty()).findFirst();
  }

  private static Described parse(String line) {
    if (Character.isDigit(line.charAt(0))) {
      throw new IllegalArgumentException(
          "input_series: expected a series, found \""
              + line
              + "\"; write the values on one line, or fold them with >-");
    }
    Described parsed = SeriesNotation.parse(line);
    if (parsed.labels().isEmpty() && !parsed.values().isEmpty()) {
      throw new IllegalArgumentException("input_series: empty label set in " + line);
    }
    return parsed;
  }

  /// The first series that was not loaded because an empty line precedes it.
  Optional<String> firstIgnored() {
    return firstIgnored;
  }

  /// The remaining samples up to `at`, in time order.
  List<Sample> until(Instant at) {
    var samples = new ArrayList<Sample>();
    int longest = series.stream().mapToInt(one -> one.values().size()).max().orElse(0);
    while (next < longest) {
      Instant time = start.plus(interval.multipliedBy(next));
      if (time.isAfter(at)) {
        break;
      }
      for (Described one : series) {
        Value value = next < one.values().size() ? one.values().get(next) : null;
        add(one.labels(), time.toEpochMilli(), value, samples);
      }
      next++;
    }
    return samples;
  }

  private static void add(Labels labels, long millis, @Nullable Value value, List<Sample> samples) {
    if (value != null) {
      samples.add(new Sample(labels, millis, value.number(), value.histogram()));
    }
  }
}
