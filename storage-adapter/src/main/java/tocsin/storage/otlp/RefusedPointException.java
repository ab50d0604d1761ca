package tocsin.storage.otlp;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.reason.Reason;

/// A metric or a data point cannot be stored.
final class RefusedPointException extends Exception {
  private static final long serialVersionUID = 1L;

  private final @Nullable Reason reason;

  RefusedPointException(String message) {
    this(Reason.OTLP_REJECTED, message);
  }

  /// @param reason null if the listener already has the rejection, with its series
  RefusedPointException(@Nullable Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  Optional<Reason> unreported() {
    return Optional.ofNullable(reason);
  }
}
