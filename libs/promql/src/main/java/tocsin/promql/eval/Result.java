package tocsin.promql.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;

/// A query's value and annotations. The API shows the first ten warnings and infos.
public record Result(Value value, List<String> warnings, List<String> infos, Stats stats) {
  /// Copies the annotations.
  public Result {
    warnings = List.copyOf(warnings);
    infos = List.copyOf(infos);
  }

  /// Query statistics.
  ///
  /// @param queryableSamples sample accesses, including repeated ones
  /// @param samplesRead samples read from storage
  /// @param peakSamples the most samples in memory at once
  public record Stats(long queryableSamples, long samplesRead, long peakSamples) {}

  /// A value of one of PromQL's types.
  public sealed interface Value {
    /// A number at a time.
    record Scalar(long timestampMillis, double value) implements Value {}

    /// A string with a timestamp.
    record Text(long timestampMillis, String value) implements Value {}

    /// One sample for each series; in order, where the query asked for one.
    record Vector(List<Sample> samples) implements Value {}

    /// Many samples for each series; sorted by labels.
    record Matrix(List<Series> series) implements Value {}
  }

  /// A sample of a series: a float, or a histogram when there is one.
  public record Sample(
      Labels labels, long timestampMillis, double value, @Nullable FloatHistogram histogram) {}

  /// The samples of a series, ascending in time.
  public record Series(Labels labels, Points points) {}

  /// A sample at a time: a float, or a histogram when there is one.
  public record Point(long timestampMillis, double value, @Nullable FloatHistogram histogram) {}
}
