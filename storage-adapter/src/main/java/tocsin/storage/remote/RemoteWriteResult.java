package tocsin.storage.remote;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// The result of one remote-write request.
sealed interface RemoteWriteResult {
  /// The longest `Retry-After` that is honoured.
  Duration MAX_RETRY_AFTER = Duration.ofMinutes(5);

  /// The headers of remote write 1.0.
  Map<String, String> HEADERS =
      Map.of(
          "Content-Encoding", "snappy",
          "Content-Type", "application/x-protobuf",
          "X-Prometheus-Remote-Write-Version", "0.1.0");

  /// The target accepted the request.
  record Taken() implements RemoteWriteResult {}

  /// The target is overloaded or unreachable.
  ///
  /// @param asked its `Retry-After`, or zero
  /// @param throttled whether the status was 429, which a smaller request may avoid
  record Retryable(Duration asked, String cause, boolean throttled) implements RemoteWriteResult {}

  /// The target rejected the request permanently.
  ///
  /// @param tooLarge whether the status was 413
  record Refused(String cause, boolean tooLarge) implements RemoteWriteResult {}

  /// Posts a message and waits for the response.
  static RemoteWriteResult attempt(Transport transport, RemoteWriteSettings to, byte[] message) {
    String server = Transport.shown(to.target());
    try {
      Transport.Answer answer = transport.post(to.target(), HEADERS, message, to.timeout());
      int status = answer.status();
      if (status / 100 == 2) {
        return new Taken();
      }
      String cause = server + ": " + RemoteErrors.describe(status, answer.body());
      return status / 100 == 5 || status == 429
          ? new Retryable(asked(answer.retryAfter()), cause, status == 429)
          : new Refused(cause, status == 413);
    } catch (IOException | RuntimeException e) {
      return new Retryable(Duration.ZERO, server + ": " + RemoteErrors.describe(e), false);
    }
  }

  /// Posts a request without samples, and returns the error, if any. A target that objects to such
  /// a request, or throttles it, has been reached.
  static Optional<String> check(Transport transport, RemoteWriteSettings to) {
    String server = Transport.shown(to.target());
    try {
      byte[] empty = Transport.packed(new byte[0]);
      Transport.Answer answer = transport.post(to.target(), HEADERS, empty, to.timeout());
      int status = answer.status();
      return status / 100 == 2 || status == 400 || status == 429
          ? Optional.empty()
          : Optional.of(server + ": " + RemoteErrors.describe(status, answer.body()));
    } catch (IOException | RuntimeException e) {
      return Optional.of(server + ": " + RemoteErrors.describe(e));
    }
  }

  private static Duration asked(String retryAfter) {
    if (!retryAfter.matches("\\d{1,6}")) {
      return Duration.ZERO;
    }
    Duration asked = Duration.ofSeconds(Long.parseLong(retryAfter));
    return asked.compareTo(MAX_RETRY_AFTER) > 0 ? MAX_RETRY_AFTER : asked;
  }
}
