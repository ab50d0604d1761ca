package tocsin.http;

import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Delivered;
import tocsin.notify.Delivery.Reason;
import tocsin.notify.Delivery.Refused;
import tocsin.notify.Delivery.TryLater;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;

import javax.net.ssl.SSLException;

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
    public static Delivery trouble(IOException trouble) {
        String what = trouble.getClass().getSimpleName();
        return switch (trouble) {
            case UnsendableException unsendable ->
                    new Refused(Reason.OTHER, String.valueOf(unsendable.getMessage()));
            case LoginPages.LoginRequiredException login ->
                    new Refused(Reason.AUTH_ERROR, String.valueOf(login.getMessage()));
            case SocketTimeoutException _ ->
                    new TryLater(
                            Duration.ZERO,
                            Reason.CONTEXT_DEADLINE_EXCEEDED,
                            trouble instanceof Exchange.ResponseTimeoutException
                                    ? "timed out waiting for the response"
                                    : "timed out: " + Failures.describe(trouble),
                            true);
            case SayableException redacted -> retry(String.valueOf(redacted.getMessage()));
            case ConnectException e -> retry(redacted(what, e));
            case NoRouteToHostException e -> retry(redacted(what, e));
            case UnknownHostException e -> retry(redacted(what, e));
            case SSLException e -> retry(redacted(what, e));
            default ->
                    new TryLater(
                            Duration.ZERO,
                            Reason.OTHER,
                            "Post \"<redacted>\": " + Failures.describe(trouble),
                            true);
        };
    }

    private static String redacted(String what, IOException trouble) {
        return "Post \"<redacted>\": " + what + ": " + trouble.getMessage();
    }

    private static Delivery retry(String cause) {
        return new TryLater(Duration.ZERO, Reason.OTHER, cause);
    }
}
