package tocsin.integration;

import tocsin.http.Answer;
import tocsin.http.RequestFailure;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Delivered;
import tocsin.notify.Delivery.Reason;
import tocsin.notify.Delivery.Refused;
import tocsin.notify.Delivery.TryLater;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// Maps HTTP responses and errors to delivery results. A 2xx status is a success. Network errors,
/// 5xx, 408, 425 and 429 are retried. Other statuses are permanent failures.
public final class Answers {
    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);
    private static final int MAX_DETAILS = 2000;
    private static final int UNAVAILABLE = 503;

    private Answers() {}

    /// Classifies a response by its status, with its body as the error detail.
    public static Delivery judge(Answer response) {
        return judge(response, response.body(), "");
    }

    /// Classifies a response by its status.
    ///
    /// @param details the provider's error message
    /// @param before a prefix for the error
    public static Delivery judge(Answer response, String details, String before) {
        int status = response.status();
        if (response.isSuccess()) {
            return new Delivered(Map.of(), "status " + status);
        }
        String more = details.strip();
        if (more.length() > MAX_DETAILS) {
            more = more.substring(0, MAX_DETAILS) + "…";
        }
        String text =
                before + "unexpected status code " + status + (more.isEmpty() ? "" : ": " + more);
        return switch (status) {
            case 429 -> new TryLater(pause(response), Reason.RATE_LIMITED, text);
            case 401, 403 -> new Refused(Reason.AUTH_ERROR, text);
            case 408, 425 -> new TryLater(pause(response), Reason.CLIENT_ERROR, text);
            default -> {
                if (status / 100 == 5) {
                    yield new TryLater(
                            pause(response), Reason.SERVER_ERROR, text, status != UNAVAILABLE);
                }
                yield new Refused(status / 100 == 4 ? Reason.CLIENT_ERROR : Reason.OTHER, text);
            }
        };
    }

    /// The result of a 2xx response whose body is not what the provider sends. A proxy may have
    /// changed it, so the provider may have accepted the request.
    public static Delivery unreadable(String cause) {
        return new TryLater(Duration.ZERO, Reason.OTHER, cause, true);
    }

    /// The `Retry-After` delay, capped at ten minutes because a longer pause amounts to an outage.
    public static Duration pause(Answer response) {
        return response.retryAfter().compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : response.retryAfter();
    }

    /// Classifies an I/O error. Its message is included only if it cannot contain the URL.
    public static Delivery trouble(IOException error) {
        RequestFailure failure = RequestFailure.of(error);
        String cause = failure.message();
        return switch (failure.kind()) {
            case UNSENDABLE -> new Refused(Reason.OTHER, cause);
            case LOGIN_REQUIRED -> new Refused(Reason.AUTH_ERROR, cause);
            case NOT_PROCESSED -> new TryLater(Duration.ZERO, Reason.OTHER, cause);
            case TIMED_OUT ->
                    new TryLater(Duration.ZERO, Reason.CONTEXT_DEADLINE_EXCEEDED, cause, true);
            case IN_DOUBT -> new TryLater(Duration.ZERO, Reason.OTHER, cause, true);
        };
    }
}
