package tocsin.layout;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.duration.DurationText;

/// The recent values of an alert's expression.
///
/// @param values evenly spaced over `range`, with NaN for a gap; at least one is finite
/// @param thresholds what the rule compares them with
public record Trend(List<Double> values, List<Double> thresholds, Duration range) {
  private static final String BARS = "▁▂▃▄▅▆▇█";
  private static final int MAX_BARS = 20;

  /// For example `Now 0.934, threshold 0.9, last 30m`.
  public String caption() {
    double now = values.reversed().stream().filter(Double::isFinite).findFirst().orElseThrow();
    return "Now "
        + number(now)
        + (thresholds.isEmpty()
            ? ""
            : thresholds.stream()
                .map(Trend::number)
                .collect(Collectors.joining(" and ", ", threshold ", "")))
        + ", last "
        + DurationText.format(range);
  }

  /// Block characters for the values from the first that is known, and the caption.
  public String line() {
    DoubleUnaryOperator height = scale();
    var bars = new StringBuilder();
    int stride = Math.ceilDiv(values.size(), MAX_BARS);
    for (int from = 0; from < values.size(); from += stride) {
      OptionalDouble value =
          values.subList(from, Math.min(values.size(), from + stride)).stream()
              .mapToDouble(each -> each)
              .filter(Double::isFinite)
              .map(height)
              .reduce((_, last) -> last);
      bars.append(
          value.isEmpty()
              ? ' '
              : BARS.charAt((int) Math.round(value.getAsDouble() * (BARS.length() - 1))));
    }
    return bars.toString().strip() + " " + caption();
  }

  /// Maps the values and thresholds to heights from 0 to 1.
  public DoubleUnaryOperator scale() {
    // Halves cannot overflow when they are subtracted.
    DoubleSummaryStatistics all =
        Stream.concat(values.stream(), thresholds.stream())
            .filter(Double::isFinite)
            .mapToDouble(each -> each / 2)
            .summaryStatistics();
    double span = all.getMax() - all.getMin();
    return value -> span == 0 ? 0.5 : (value / 2 - all.getMin()) / span;
  }

  private static String number(double value) {
    int thousands = Math.abs(value) < 1e4 ? 0 : (int) Math.log10(Math.abs(value)) / 3;
    BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(4)).stripTrailingZeros();
    List<String> prefixes = List.of("", "k", "M", "G", "T", "P");
    return thousands >= prefixes.size()
        ? rounded.toString()
        : rounded.movePointLeft(3 * thousands) + prefixes.get(thousands);
  }
}
