package tocsin.server.cli.command;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tocsin.config.settings.Storages;
import tocsin.http.Destinations;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.HttpSettings.Authorization;
import tocsin.http.Network;
import tocsin.http.Redaction;
import tocsin.net.WebUrl;
import tocsin.storage.remote.QueryRequest;
import tocsin.storage.remote.QueryResponse;
import tocsin.version.Version;

/// The server that a command calls: resolves paths against its URL, sends requests with an
/// [HttpSender], and turns failures into command errors.
public final class ApiServer implements AutoCloseable {
  /// The user chose the address, so the server's restrictions on receivers do not apply.
  private static final Destinations ANYWHERE = new Destinations(List.of(), List.of());

  /// The largest array that a JVM allocates.
  private static final int MAX_RESPONSE_BYTES = Integer.MAX_VALUE - 8;

  private final AtomicBoolean unauthorized = new AtomicBoolean();
  private final String base;
  private final URI withParameters;
  private final HttpSettings settings;
  private final Duration timeout;
  private final Network network;
  private final HttpSender sender;
  private final Redaction redaction;
  private final Consumer<String> debug;
  private String advice = "";

  /// A response of any status. The body of an unsuccessful one has secrets removed.
  public record Response(int status, String body) {
    boolean isSuccess() {
      return status / 100 == 2;
    }

    /// The body, as a response of Prometheus's API.
    public QueryResponse asPrometheus() {
      return QueryResponse.of(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  /// @param debug receives a line for each response, without credentials, headers or bodies
  ApiServer(
      String url,
      @Nullable String configFile,
      Duration timeout,
      Map<String, String> environment,
      Consumer<String> debug) {
    this.debug = debug;
    URI server = parse(url);
    this.withParameters = WebUrl.withoutLogin(server);
    this.settings = ClientSettings.of(server, configFile);
    this.base =
        WebUrl.withoutLogin(server).toString().replaceAll("[?#].*", "").replaceAll("/+$", "");
    this.timeout = Duration.ofMillis(Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
    this.redaction = new Redaction(settings.secrets());
    var limits = new Network.Limits(this.timeout, this.timeout, MAX_RESPONSE_BYTES);
    this.network =
        new Network(
            new Network.Rules(
                ANYWHERE, limits, "tocsin/" + Version.TOCSIN, environment, InstantSource.system()));
    try {
      this.sender = new HttpSender(settings, network);
    } catch (IllegalArgumentException e) {
      throw new CommandException(configFile + ": " + e.getMessage());
    }
  }

  /// Reads `host:9093` as Prometheus reads a target.
  static String withScheme(String url) {
    return url.matches("([\\w.-]+|\\[[\\p{XDigit}:.]+]):\\d+(/[^@]*)?") ? "http://" + url : url;
  }

  private static URI parse(String url) {
    try {
      return WebUrl.http(withScheme(url));
    } catch (IllegalArgumentException e) {
      throw new CommandException("invalid server URL: " + e.getMessage());
    }
  }

  /// The URL of a path on this server, without credentials.
  public String url(String path) {
    return base + path;
  }

  public void adviseIfUnreachable(String words) {
    advice = words;
  }

  /// Sends a `GET` request.
  public Response get(String path) {
    return send("Get", path, null, "");
  }

  Response delete(String path) {
    return send("Delete", path, null, "");
  }

  /// Posts JSON.
  public Response postJson(String path, String body) {
    return send("Post", path, "application/json", body);
  }

  /// Posts a PromQL query.
  public Response query(QueryRequest request) {
    String path = "/api/v1/" + request.endpoint();
    return send("Post", path, "application/x-www-form-urlencoded", request.form());
  }

  /// Sends a `GET` request, and streams a successful response that can pause for `extraTimeout`.
  public Response follow(String path, Duration extraTimeout, OutputStream sink) {
    return send("Get", path, Map.of(), "", timeout.plus(extraTimeout), sink);
  }

  /// Sends a request with further headers, and with a body of no particular type.
  ///
  /// @param method `Get`, `Post` or `Delete`
  public Response call(String method, String path, Map<String, String> headers, String body) {
    return send(method, path, headers, body, timeout, null);
  }

  /// Posts an empty request whose response can take `extraTimeout` longer.
  Response postSlow(String path, Duration extraTimeout) {
    return send("Post", path, typed("application/json"), "", timeout.plus(extraTimeout), null);
  }

  /// Posts an empty request, and streams a successful response to `sink`.
  Response download(String path, Duration extraTimeout, OutputStream sink) {
    return send("Post", path, typed("application/json"), "", timeout.plus(extraTimeout), sink);
  }

  /// The method is spelled as in amtool's error messages.
  private Response send(String method, String path, @Nullable String contentType, String body) {
    return send(method, path, typed(contentType), body, timeout, null);
  }

  private static Map<String, String> typed(@Nullable String contentType) {
    return contentType == null ? Map.of() : Map.of("Content-Type", contentType);
  }

  private Response send(
      String method,
      String path,
      Map<String, String> further,
      String body,
      Duration idleTimeout,
      @Nullable OutputStream sink) {
    var headers = new HashMap<>(Map.of("Accept", "application/json"));
    headers.putAll(further);
    String call = method + " \"" + base + path + "\": ";
    long started = System.nanoTime();
    try {
      HttpSender.Whole response =
          sender.download(
              new HttpSender.Request(
                  method.toUpperCase(Locale.ROOT),
                  URI.create(base + path),
                  body.getBytes(StandardCharsets.UTF_8),
                  headers,
                  idleTimeout),
              sink);
      long millis = Duration.ofNanos(System.nanoTime() - started).toMillis();
      debug.accept(call + "status " + response.status() + " in " + millis + "ms");
      unauthorized.set(response.status() == 401);
      return new Response(response.status(), new String(response.body(), StandardCharsets.UTF_8));
    } catch (SocketTimeoutException _) {
      throw new CommandException(call + "timed out; raise --timeout to wait longer");
    } catch (EOFException _) {
      throw new CommandException(call + "the server closed the connection");
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandException(
          call + redaction.of(Objects.requireNonNullElse(e.getMessage(), e.toString())) + advice);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(call + "interrupted");
    }
  }

  /// Whether the last response was a 401.
  boolean isUnauthorized() {
    return unauthorized.get();
  }

  /// Records a 401 that another client of this server has got.
  public void noteUnauthorized() {
    unauthorized.set(true);
  }

  /// How to log in, for a user who has got a 401.
  String loginAdvice() {
    String cause =
        settings.authorization() instanceof Authorization.None
            ? "needs credentials"
            : "refused the credentials";
    return """
    %s %s. Pass --http.config.file=FILE, where FILE has one of these lines:
      authorization: {credentials_file: TOKEN_FILE}
      basic_auth: {username: USER, password_file: PASSWORD_FILE}
    To use it for every command, add "http.config.file: FILE" to ~/.config/tocsin/cli.yml.
    """
        .formatted(base, cause);
  }

  /// This server as a storage that evaluates queries.
  public Storages.Source.Query asStorage() {
    return new Storages.Source.Query(List.of(withParameters), timeout, false, settings);
  }

  public Network network() {
    return network;
  }

  Destinations destinations() {
    return network.destinations();
  }

  @Override
  public void close() {
    network.close();
  }
}
