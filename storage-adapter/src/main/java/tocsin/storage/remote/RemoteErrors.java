package tocsin.storage.remote;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/// Describes a failed request to a remote storage in one line.
public final class RemoteErrors {
  /// Only the start of a longer body is examined.
  private static final int MAX_BODY_BYTES = 64 << 10;

  private static final int MAX_REASON_CHARACTERS = 500;

  private RemoteErrors() {}

  /// The status and the server's reason, such as `status 503: timeout: query timed out`.
  public static String describe(int status, byte[] body) {
    String reason = reason(body);
    return "status " + status + (reason.isEmpty() ? "" : ": " + reason);
  }

  /// The reason for a request that got no response.
  public static String describe(Exception failure) {
    String message = failure.getMessage();
    return message == null ? failure.getClass().getSimpleName() : message;
  }

  /// Whether a body is an error in the format of Prometheus's API.
  public static boolean isPrometheusError(byte[] body) {
    return !response(body).errorType().isEmpty();
  }

  /// The message in a JSON error of Prometheus, Google or Amazon, or else the body's text.
  public static String reason(byte[] body) {
    QueryResponse response = response(body);
    String message =
        Stream.of("/error", "/error/message", "/message")
            .map(response.json()::at)
            .filter(JsonNode::isTextual)
            .map(JsonNode::asText)
            .findFirst()
            .orElseGet(() -> start(body));
    String type = response.errorType();
    String line =
        (type.isEmpty() ? message : type + ": " + message)
            .replaceAll("[\\s\\p{Cntrl}]+", " ")
            .strip();
    if (line.length() <= MAX_REASON_CHARACTERS) {
      return line;
    }
    // Servers quote the query first, and give the cause last.
    int half = MAX_REASON_CHARACTERS / 2;
    return line.substring(0, half) + "…" + line.substring(line.length() - half);
  }

  private static String start(byte[] body) {
    return new String(body, 0, Math.min(body.length, MAX_BODY_BYTES), StandardCharsets.UTF_8);
  }

  private static QueryResponse response(byte[] body) {
    return QueryResponse.of(start(body).getBytes(StandardCharsets.UTF_8));
  }
}
