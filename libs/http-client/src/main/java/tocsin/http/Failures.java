package tocsin.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.client.HttpResponseException;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpStatus;
import tocsin.net.UnreadableCertificate;

/// Puts the failures of requests into words that contain no part of a URL's path or query.
final class Failures {
  private static final int MAX_CAUSES = 20;

  /// A message of the operating system, or an HTTP/2 error code without its details. Other messages
  /// may quote the request.
  private static final Pattern PLAIN =
      Pattern.compile(
          "(\\p{L}{1,20}(?:[,:]?" + " (?:\\p{L}{1,20}|\\d{1,10})){1,20})|([a-z_]+_error)(?:/.*)?");

  private Failures() {}

  /// Translates a failure of Jetty.
  static IOException of(Throwable failure) {
    return switch (failure) {
      case TimeoutException _ -> caused(new Exchange.ResponseTimeoutException(), failure);
      // Their messages are empty, or describe Jetty's objects.
      case ClosedChannelException _, EOFException _ ->
          caused(new EOFException("the server closed the connection"), failure);
      case SSLException tls ->
          UnreadableCertificate.explain(tls)
              .<IOException>map(reason -> new SSLHandshakeException(reason, tls))
              .orElse(tls);
      case IOException io -> io;
      case HttpException bad ->
          new RedactedException("invalid HTTP response: " + bad.getReason(), failure);
      default -> new RedactedException(describe(failure), failure);
    };
  }

  /// Translates a failure to open a connection through a proxy.
  static IOException ofProxy(Origin.Address address, Throwable failure) {
    if (failure instanceof UnsendableException denied) {
      return denied;
    }
    String proxy = "the proxy " + address.asString();
    String message =
        switch (failure) {
          case HttpResponseException refused -> {
            int status = refused.getResponse().getStatus();
            yield proxy
                + " refused CONNECT with status "
                + status
                + " "
                + HttpStatus.getMessage(status);
          }
          case UnknownHostException _ -> "cannot resolve the name of " + proxy;
          case SocketException _, SocketTimeoutException _ ->
              "cannot connect to " + proxy + ": " + describe(failure);
          case TimeoutException _ -> "timed out connecting through " + proxy;
          default -> "cannot connect through " + proxy + ": " + describe(of(failure));
        };
    return new RedactedException(message, failure);
  }

  /// The first message among the causes that is safe to show.
  static String describe(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .flatMap(cause -> safeMessage(cause).stream())
        .findFirst()
        .orElse(
            "the request failed with "
                + failure.getClass().getSimpleName()
                + ", whose message is hidden because it may contain the URL");
  }

  private static Optional<String> safeMessage(Throwable failure) {
    String message = failure.getMessage();
    if (message == null
        || failure instanceof RedactedException
        || failure instanceof SSLException) {
      return Optional.ofNullable(message);
    }
    Matcher plain = PLAIN.matcher(message);
    if (!plain.matches()) {
      return Optional.empty();
    }
    return Optional.of(plain.group(1) != null ? message : "HTTP/2 " + plain.group(2));
  }

  private static IOException caused(IOException translated, Throwable cause) {
    translated.initCause(cause);
    return translated;
  }
}
