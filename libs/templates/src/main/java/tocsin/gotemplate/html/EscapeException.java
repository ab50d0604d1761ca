package tocsin.gotemplate.html;

import java.io.Serial;
import tocsin.gotemplate.value.Quotes;

/// A template cannot be escaped safely. The messages match Alertmanager's.
public final class EscapeException extends Exception {
  @Serial private static final long serialVersionUID = 1L;
  private static final int EXCERPT_LENGTH = 32;

  private final String place;
  private final String reason;

  EscapeException(String reason) {
    this("", reason);
  }

  EscapeException(String place, String reason) {
    super(reason, null, false, false);
    this.place = place;
    this.reason = reason;
  }

  static String excerpt(String text) {
    return Quotes.quote(text.substring(0, Math.min(text.length(), EXCERPT_LENGTH)));
  }

  /// The location as `name:line:column`, or an empty string if it is unknown.
  public String place() {
    return place;
  }

  @Override
  public String getMessage() {
    return reason;
  }
}
