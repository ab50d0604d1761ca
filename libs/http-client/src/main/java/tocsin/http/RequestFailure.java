package tocsin.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/// Why a request got no usable response.
///
/// @param message contains no part of the URL's path or query, which can hold a token
public record RequestFailure(Kind kind, String message) {
  /// What is known about the request.
  public enum Kind {
    /// It is invalid or forbidden, so that a retry cannot help.
    UNSENDABLE,
    /// It has led to a login page.
    LOGIN_REQUIRED,
    /// The server has not processed it.
    NOT_PROCESSED,
    /// It timed out, and the server may have processed it.
    TIMED_OUT,
    /// It failed otherwise, and the server may have processed it.
    IN_DOUBT
  }

  /// Classifies an error of [HttpSender#send].
  public static RequestFailure of(IOException error) {
    String message = String.valueOf(error.getMessage());
    return switch (error) {
      case UnsendableException _ -> new RequestFailure(Kind.UNSENDABLE, message);
      case LoginPages.LoginRequiredException _ -> new RequestFailure(Kind.LOGIN_REQUIRED, message);
      case Exchange.ResponseTimeoutException _ -> new RequestFailure(Kind.TIMED_OUT, message);
      case SocketTimeoutException _ ->
          new RequestFailure(Kind.TIMED_OUT, "timed out: " + Failures.describe(error));
      case RedactedException _ -> new RequestFailure(Kind.NOT_PROCESSED, message);
      case ConnectException _, NoRouteToHostException _, UnknownHostException _, SSLException _ ->
          new RequestFailure(
              Kind.NOT_PROCESSED, redacted(error.getClass().getSimpleName() + ": " + message));
      default -> new RequestFailure(Kind.IN_DOUBT, redacted(Failures.describe(error)));
    };
  }

  private static String redacted(String cause) {
    return "Post \"<redacted>\": " + cause;
  }
}
