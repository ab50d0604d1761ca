package tocsin.server.ui.page;

import java.time.Duration;
import tocsin.duration.FractionalDuration;

/// Reads a duration as people type it into a form.
public final class TypedDuration {
  private TypedDuration() {}

  /// Takes `1.5h`, `90min` and `1h 30m` too. A bare number could mean minutes or hours.
  ///
  /// @throws IllegalArgumentException with examples, unless it is a positive duration
  public static Duration parse(String text) {
    String examples = "Enter a positive duration with its unit, such as 30m, 4h or 1d12h.";
    Duration duration;
    try {
      duration = FractionalDuration.parse(text.replace(" ", "").replace("min", "m"));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(examples, e);
    }
    if (!duration.isPositive()) {
      throw new IllegalArgumentException(examples);
    }
    return duration;
  }
}
