package tocsin.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.ProxyConfiguration;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.client.RetryableRequestException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.net.WebUrl;

/// Runs one request and reads the response within size and time limits. The status is available
/// even if the body is incomplete.
///
/// Servers and proxies close connections all the time. A request that they certainly did not
/// process is sent again on another connection, within the same time limit. One that they may have
/// processed is sent again only if it is repeatable.
final class Exchange implements Response.Listener {
  private static final Pattern ACCESS_TOKEN = Pattern.compile("[?&]access_token=([^&]+)");
  private static final int MIN_CREDENTIAL_LENGTH = 4;

  /// Limits how often a request that was not processed is sent.
  private static final int MAX_ATTEMPTS = 16;

  /// The pause between such attempts doubles from a millisecond up to this. A server that turns
  /// requests away for a moment would otherwise use them all up.
  private static final long MAX_PAUSE_MILLIS = 200;

  /// Jetty's messages for an HTTP/2 stream that the server refused, or ended before it was written.
  private static final Set<String> UNPROCESSED_STREAM = Set.of("refused_stream_error", "dropped");

  /// A body needs its buffer, which grows by doubling, and the final copy.
  private static final long BODY_COPIES = 3;

  private final CompletableFuture<Raw> done = new CompletableFuture<>();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private final int limit;
  private final List<String> credentials;
  private final MemoryLease memory;
  private final @Nullable OutputStream sink;
  private volatile @Nullable Connection connection;
  private volatile boolean writing;
  private volatile boolean committed;
  private boolean hasHeaders;
  private boolean full;

  private Exchange(
      int limit, List<String> credentials, MemoryLease memory, @Nullable OutputStream sink) {
    this.sink = sink;
    this.memory = memory;
    this.limit = limit;
    this.credentials = credentials;
  }

  /// The response timed out.
  static final class ResponseTimeoutException extends SocketTimeoutException {
    private static final long serialVersionUID = 1L;

    ResponseTimeoutException() {
      super("timed out waiting for the response");
    }
  }

  /// A request.
  ///
  /// @param whole limits the whole exchange; zero for no limit
  /// @param idle limits each wait for data
  /// @param repeatable whether it does no harm if the server processes it twice
  record RawRequest(
      String method,
      URI url,
      byte[] body,
      List<HttpField> headers,
      Duration whole,
      Duration idle,
      boolean repeatable) {
    /// The credentials in this request, including tokens that were fetched at run time.
    private List<String> credentials() {
      var credentials = new ArrayList<String>();
      for (HttpField header : headers) {
        if (header.getHeader() == HttpHeader.AUTHORIZATION || header.is("X-Amz-Security-Token")) {
          String value = header.getValue();
          credentials.add(value.substring(value.indexOf(' ') + 1));
        }
      }
      Matcher token = ACCESS_TOKEN.matcher(url.toString());
      while (token.find()) {
        credentials.add(token.group(1));
      }
      return credentials;
    }
  }

  /// An unparsed response.
  ///
  /// @param broken the timeout or connection error that interrupted the body
  /// @param cut whether the body exceeded the size limit
  /// @param credentials those of the request, which the server may echo
  record Raw(
      int status,
      HttpFields headers,
      byte[] body,
      @Nullable IOException broken,
      boolean cut,
      List<String> credentials) {
    /// The body with credentials redacted.
    String text() {
      String text = new String(body, StandardCharsets.UTF_8);
      for (String login : credentials) {
        text = login.length() < MIN_CREDENTIAL_LENGTH ? text : text.replace(login, "<secret>");
      }
      return text;
    }
  }

  /// @param sink if not null, receives the body of a 200 response without a size limit
  static Raw run(
      HttpClient client,
      RawRequest request,
      int limit,
      MemoryPool memory,
      @Nullable OutputStream sink)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    boolean mayRepeat = request.repeatable();
    for (int attempt = 1; ; attempt++) {
      Duration left = request.whole();
      if (left.isPositive()) {
        left =
            Duration.ofMillis(Math.max(1, left.minusNanos(System.nanoTime() - start).toMillis()));
      }
      var exchange = new Exchange(limit, request.credentials(), memory.lease(), sink);
      try {
        return exchange.send(client, request, left);
      } catch (ExecutionException e) {
        Throwable failure = e.getCause() == null ? e : e.getCause();
        if (exchange.wasNotProcessed(failure)) {
          var pause = Duration.ofMillis(Math.min(1L << (attempt - 1), MAX_PAUSE_MILLIS));
          boolean outOfTime = left.isPositive() && pause.multipliedBy(2).compareTo(left) >= 0;
          if (attempt >= MAX_ATTEMPTS || outOfTime) {
            String server =
                proxy(client, request.url())
                    .map(proxy -> "the server or the proxy " + proxy.asString())
                    .orElse("the server");
            throw new RedactedException(
                server + " closed " + attempt + " connections without processing the request",
                failure);
          }
          Thread.sleep(pause);
        } else if (mayRepeat && exchange.lostConnection(failure)) {
          mayRepeat = false;
        } else {
          throw exchange.translate(client, request.url(), failure);
        }
      }
    }
  }

  private IOException translate(HttpClient client, URI url, Throwable failure) {
    if (connection != null) {
      return Failures.of(failure);
    }
    return proxy(client, url)
        .map(proxy -> Failures.ofProxy(proxy, failure))
        .orElseGet(() -> Failures.of(failure));
  }

  private static Optional<Origin.Address> proxy(HttpClient client, URI url) {
    Request request = request(client, url);
    var origin = new Origin(request.getScheme(), request.getHost(), request.getPort());
    return Optional.ofNullable(client.getProxyConfiguration().match(origin))
        .map(ProxyConfiguration.Proxy::getAddress);
  }

  /// Whether the server ended the connection before the request was written, or said that it did
  /// not process it (RFC 9113, section 8.7).
  private boolean wasNotProcessed(Throwable failure) {
    return switch (failure) {
      case RetryableRequestException _ -> true;
      // A closed HTTP/2 session rejects new streams in this way.
      case IllegalStateException _ -> connection != null && !committed;
      case ClosedChannelException _ -> !writing;
      case IOException _ -> UNPROCESSED_STREAM.contains(String.valueOf(failure.getMessage()));
      default -> false;
    };
  }

  private boolean lostConnection(Throwable failure) {
    return connection != null
        && failure instanceof IOException
        && !(failure instanceof RedactedException);
  }

  private Raw send(HttpClient client, RawRequest rawRequest, Duration timeout)
      throws UnsendableException, ExecutionException, InterruptedException {
    Request request;
    try {
      request = request(client, rawRequest.url()).method(rawRequest.method());
    } catch (IllegalArgumentException e) {
      throw new UnsendableException("the URL <redacted> cannot be used");
    }
    request.timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    request.idleTimeout(rawRequest.idle().toMillis(), TimeUnit.MILLISECONDS);
    request.headers(fields -> rawRequest.headers().forEach(fields::add));
    if (rawRequest.body().length > 0) {
      request.body(new BytesRequestContent(rawRequest.body()));
    }
    request.onRequestBegin(begun -> {
      connection = begun.getConnection();
      ExclusiveConnections.allowSilence(begun.getConnection(), rawRequest.idle());
    });
    request.onRequestHeaders(_ -> writing = true);
    request.onRequestCommit(_ -> committed = true);
    request.send(this);
    try {
      return done.get();
    } catch (InterruptedException e) {
      var _ = request.abort(e);
      throw e;
    }
  }

  /// Jetty accepts a host name with an underscore only if it is set separately from the URL.
  private static Request request(HttpClient client, URI url) {
    if (url.getHost() != null) {
      return client.newRequest(url);
    }
    String host = WebUrl.host(url).orElseThrow(IllegalArgumentException::new);
    int port = WebUrl.port(url);
    String server = Pattern.quote("//" + url.getRawAuthority());
    URI elsewhere = URI.create(url.toString().replaceFirst(server, "//elsewhere"));
    Request request = client.newRequest(elsewhere).host(host);
    return port < 0 ? request : request.port(port);
  }

  @Override
  public void onHeaders(Response response) {
    hasHeaders = true;
  }

  @Override
  public void onContent(Response response, ByteBuffer content) {
    if (sink == null || response.getStatus() != 200) {
      buffer(response, content);
      return;
    }
    try {
      BufferUtil.writeTo(content, sink);
    } catch (IOException e) {
      var _ = response.abort(e);
    }
  }

  private void buffer(Response response, ByteBuffer content) {
    try {
      memory.grow(BODY_COPIES * content.remaining());
    } catch (MemoryLimitException e) {
      var _ =
          response.abort(new RedactedException("the response is too large: " + e.getMessage(), e));
      return;
    }
    int room = limit - body.size();
    var bytes = new byte[Math.min(room, content.remaining())];
    content.get(bytes);
    body.writeBytes(bytes);
    if (content.hasRemaining()) {
      full = true;
      var _ = response.abort(new IOException("more than " + limit + " bytes in the response"));
    }
  }

  /// Runs before the connection returns to its pool.
  @Override
  public void onFailure(Response response, Throwable failure) {
    Connection used = connection;
    if (used != null
        && (failure instanceof TimeoutException || (!hasHeaders && lostConnection(failure)))) {
      ExclusiveConnections.discard(used);
    }
  }

  @Override
  public void onComplete(Result result) {
    memory.close();
    Response response = result.getResponse();
    Throwable failure = result.getResponseFailure();
    if (hasHeaders) {
      boolean whole = failure == null || full;
      done.complete(
          new Raw(
              response.getStatus(),
              response.getHeaders(),
              body.toByteArray(),
              whole ? null : Failures.of(failure),
              full,
              credentials));
    } else {
      done.completeExceptionally(result.getFailure());
    }
  }
}
