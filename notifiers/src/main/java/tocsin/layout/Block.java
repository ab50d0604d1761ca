package tocsin.layout;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// One paragraph of a [Message]. Its text is limited in length, and still needs escaping.
///
/// @param text has several lines only in the style `TEXT`; empty only before a trend
/// @param time completes the text, as in `Firing for 5m, since`
/// @param links follow the text
public record Block(
    Style style, String text, Optional<Instant> time, Optional<Trend> trend, List<Link> links) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM HH:mm z", Locale.ENGLISH).withZone(ZoneId.systemDefault());

  /// What a block is for.
  public enum Style {
    /// Heads the new, the still firing or the resolved alerts.
    SECTION,
    /// Begins one alert, or one list of similar alerts.
    TITLE,
    /// Says what is wrong.
    TEXT,
    /// Has labels, times or counts.
    SMALL
  }

  Block(Style style, String text) {
    this(style, text, Optional.empty(), Optional.empty(), List.of());
  }

  /// A time in the server's zone.
  public static String format(Instant time) {
    return TIME.format(time);
  }

  /// The text, and the time in the server's zone.
  public String textAndTime() {
    return text + time.map(found -> " " + format(found)).orElse("");
  }
}
