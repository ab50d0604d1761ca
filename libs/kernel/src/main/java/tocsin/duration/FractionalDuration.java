package tocsin.duration;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Prometheus's durations with the fractions that vmalert allows, such as `1.5m`.
public final class FractionalDuration {
  private static final Pattern FRACTION = Pattern.compile("(?<=\\d)(\\.\\d{1,18})([a-z]+)");

  private FractionalDuration() {}

  /// Parses a duration, to whole milliseconds.
  ///
  /// @throws IllegalArgumentException with Prometheus's message
  public static Duration parse(String text) {
    Matcher fraction = FRACTION.matcher(text);
    try {
      Duration total = DurationText.parse(fraction.replaceAll("$2"));
      fraction.reset();
      while (fraction.find()) {
        long unit = DurationText.parse("1" + fraction.group(2)).toMillis();
        total = total.plusMillis(Math.round(Double.parseDouble(fraction.group(1)) * unit));
      }
      // Checks the range of the sum.
      return DurationText.parse(total.toMillis() + "ms");
    } catch (IllegalArgumentException e) {
      throw text.contains(".")
          ? new IllegalArgumentException("not a valid duration string: \"" + text + "\"", e)
          : e;
    }
  }

  /// Like [#parse], with an optional minus sign.
  public static Duration parseSigned(String text) {
    return text.startsWith("-") ? parse(text.substring(1)).negated() : parse(text);
  }
}
