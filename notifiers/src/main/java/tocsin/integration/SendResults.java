package tocsin.integration;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import tocsin.http.HttpResponse;
import tocsin.http.RequestFailure;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

/// Maps HTTP responses and errors to delivery results. A 2xx status is a success. Network errors,
/// 5xx, 408, 425 and 429 are retried. Other statuses are permanent failures.
public final class SendResults {
  private static final Duration MAX_PAUSE = Duration.ofMinutes(10);
  private static final int MAX_DETAILS = 2000;
  private static final int UNAVAILABLE = 503;

  private SendResults() {}

  /// Classifies a response by its status, with its body as the error detail.
  public static SendResult judge(HttpResponse response) {
    return judge(response, response.body(), "");
  }

  /// Classifies a response by its status.
  ///
  /// @param details the provider's error message
  /// @param before a prefix for the error
  public static SendResult judge(HttpResponse response, String details, String before) {
    int status = response.status();
    if (response.isSuccess()) {
      return new Delivered(Map.of(), "status " + status);
    }
    String more = details.strip();
    if (more.length() > MAX_DETAILS) {
      more = more.substring(0, MAX_DETAILS) + "…";
    }
    String text = before + "unexpected status code " + status + (more.isEmpty() ? "" : ": " + more);
    return switch (status) {
      case 429 -> new Retryable(pause(response), FailureReason.RATE_LIMITED, text);
      case 401 -> new Refused(FailureReason.AUTH_ERROR, text);
      case 403 -> new Refused(FailureReason.FORBIDDEN, text);
      case 408, 425 -> new Retryable(pause(response), FailureReason.CLIENT_ERROR, text);
      default -> {
        if (status / 100 == 5) {
          yield new Retryable(
              pause(response), FailureReason.SERVER_ERROR, text, status != UNAVAILABLE);
        }
        yield new Refused(
            status / 100 == 4 ? FailureReason.CLIENT_ERROR : FailureReason.OTHER, text);
      }
    };
  }

  /// The result of a 2xx response whose body is not what the provider sends. A proxy may have
  /// changed it, so the provider may have accepted the request.
  public static SendResult unreadable(String cause) {
    return new Retryable(Duration.ZERO, FailureReason.OTHER, cause, true);
  }

  /// The `Retry-After` delay, capped at ten minutes because a longer pause amounts to an outage.
  public static Duration pause(HttpResponse response) {
    return response.retryAfter().compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : response.retryAfter();
  }

  /// Classifies an I/O error. Its message is included only if it cannot contain the URL.
  public static SendResult trouble(IOException error) {
    RequestFailure failure = RequestFailure.of(error);
    String cause = failure.message();
    return switch (failure.kind()) {
      case UNSENDABLE -> new Refused(FailureReason.OTHER, cause);
      case LOGIN_REQUIRED -> new Refused(FailureReason.AUTH_ERROR, cause);
      case NOT_PROCESSED -> new Retryable(Duration.ZERO, FailureReason.OTHER, cause);
      case TIMED_OUT ->
          new Retryable(Duration.ZERO, FailureReason.CONTEXT_DEADLINE_EXCEEDED, cause, true);
      case IN_DOUBT -> new Retryable(Duration.ZERO, FailureReason.OTHER, cause, true);
    };
  }
}
