package tocsin.http;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/// Parses `Retry-After`, which holds seconds or a date.
final class RetryAfter {
  private RetryAfter() {}

  /// The delay; zero if the header is absent, invalid or in the past.
  static Duration parse(@Nullable String text, Instant now) {
    if (text == null) {
      return Duration.ZERO;
    }
    String stripped = text.strip();
    if (stripped.matches("\\d{1,9}(\\.\\d{1,9})?")) {
      return Duration.ofMillis((long) (1000 * Double.parseDouble(stripped)));
    }
    try {
      Instant at = DateTimeFormatter.RFC_1123_DATE_TIME.parse(stripped, Instant::from);
      Duration left = Duration.between(now, at);
      return left.isNegative() ? Duration.ZERO : left;
    } catch (DateTimeException e) {
      return Duration.ZERO;
    }
  }
}
