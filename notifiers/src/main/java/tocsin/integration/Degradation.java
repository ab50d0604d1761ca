package tocsin.integration;

import java.time.Instant;
import java.util.Locale;

/// A way in which a notification differed from what was configured.
///
/// @param detail the field or recipient, and the error; contains no secrets
public record Degradation(Instant at, Cause cause, String detail) {
  /// Why a notification was degraded.
  public enum Cause {
    /// A template failed.
    TEMPLATE_ERROR,
    /// The provider rejected a recipient, or its address is invalid.
    REJECTED_RECIPIENT,
    /// A value that the provider does not accept was replaced or omitted.
    INVALID_CONTENT,
    /// A field that the provider requires rendered empty.
    EMPTY_FIELD,
    /// The content exceeded a limit of the provider.
    TRUNCATED;

    /// The name in metrics and JSON.
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
