package tocsin.http;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// An HTTP response.
///
/// @param whole the body, as far as it was received
/// @param retryAfter the `Retry-After` delay; zero if absent
/// @param broken the error that interrupted the body, if any
/// @param headers by lower-case name, with repeated values joined by commas, and without cookies
public record HttpResponse(
    int status,
    String contentType,
    String whole,
    Duration retryAfter,
    Optional<IOException> broken,
    Map<String, String> headers) {
  private static final int MAX_EXCERPT = 16 * 1024;

  /// Copies the headers.
  public HttpResponse {
    headers = Map.copyOf(headers);
  }

  /// A response without headers.
  public HttpResponse(
      int status,
      String contentType,
      String whole,
      Duration retryAfter,
      Optional<IOException> broken) {
    this(status, contentType, whole, retryAfter, broken, Map.of());
  }

  /// A copy with another `Retry-After` delay.
  public HttpResponse withRetryAfter(Duration delay) {
    return new HttpResponse(status, contentType, whole, delay, broken, headers);
  }

  /// Whether the status is 2xx.
  public boolean isSuccess() {
    return status / 100 == 2;
  }

  /// The start of the body, for error messages.
  public String body() {
    return whole.substring(0, Math.min(MAX_EXCERPT, whole.length()));
  }

  /// The body, for parsing.
  ///
  /// @throws IOException if its transfer was interrupted
  public String text() throws IOException {
    if (broken.isPresent()) {
      throw broken.get();
    }
    return whole;
  }
}
