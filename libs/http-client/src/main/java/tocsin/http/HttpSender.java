package tocsin.http;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;
import tocsin.http.HttpSettings.Authorization;
import tocsin.labels.TenantHeader;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.net.WebUrl;

/// Sends requests with the settings of one `http_config`.
///
/// Redirects keep the method and body, because a notification that became a `GET` would be lost
/// without an error. The exception is a redirect to a result page: see [#send]. Credentials are not
/// forwarded to another host.
public final class HttpSender {
  private static final int MAX_REDIRECTS = 10;
  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(2);
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
  private static final int MULTIPLE_CHOICES = 300;
  private static final int FOUND = 302;
  private static final int SEE_OTHER = 303;
  private static final MemoryPool UNLIMITED = MemoryBudget.unlimited().pool(MemoryUse.REQUESTS);

  /// How servers reject a `POST` to a page that only supports `GET`.
  private static final Set<Integer> METHOD_UNSUPPORTED = Set.of(404, 405, 501);

  /// Headers that are removed on a redirect to another host.
  private static final Set<String> CREDENTIAL_HEADERS =
      Set.of(
          "authorization",
          "x-auth-token",
          "x-user-id",
          "x-amz-security-token",
          "x-amz-sso_bearer_token");

  private static final Pattern HEADER = Pattern.compile("[\\t\\x20-\\x7e\\x80-\\xff]*");

  private final HttpSettings settings;
  private final Network network;
  private final LiveClient client;
  private final MemoryPool responseMemory;
  private final Optional<OAuth2Tokens> tokens;
  private final Optional<RequestSigner.Session> signing;

  /// The timeout for requests that set none. It doubles after each timeout, because a slow receiver
  /// may have accepted the notification and would otherwise get it repeatedly.
  private volatile Duration adaptiveTimeout;

  /// An HTTP request.
  ///
  /// @param url never shown in errors, because it can be a secret
  /// @param timeout zero for the sender's default
  public record Request(
      String method, URI url, byte[] body, Map<String, String> headers, Duration timeout) {
    /// A `POST` of JSON.
    public static Request json(URI url, byte[] body, Duration timeout) {
      return new Request("POST", url, body, HttpSender.json(), timeout);
    }
  }

  /// Creates a sender.
  ///
  /// @throws IllegalArgumentException if the TLS files are invalid
  public HttpSender(HttpSettings settings, Network network) {
    this(settings, network, UNLIMITED);
  }

  /// Creates a sender whose responses count against a memory pool while they are received.
  ///
  /// @throws IllegalArgumentException if the TLS files are invalid
  public HttpSender(HttpSettings settings, Network network, MemoryPool responseMemory) {
    this.responseMemory = responseMemory;
    this.settings = settings;
    this.network = network;
    this.client = new LiveClient(settings, network);
    this.adaptiveTimeout = network.rules().limits().whole();
    this.tokens =
        settings.authorization() instanceof Authorization.OAuth2(OAuth2Settings oauth2)
            ? Optional.of(new OAuth2Tokens(oauth2, Optional.empty(), network))
            : Optional.empty();
    this.signing =
        settings.authorization() instanceof Authorization.Signed(RequestSigner signer)
            ? Optional.of(
                signer.open(
                    new HttpSender(HttpSettings.DEFAULT.with(settings.proxy()), network),
                    network.rules()))
            : Optional.empty();
    client.checkTls();
  }

  /// A complete response with a binary body.
  ///
  /// @param retryAfter the `Retry-After` header; empty if absent
  public record Whole(int status, String contentType, String retryAfter, byte[] body) {}

  /// Sends a request and reads the complete response.
  ///
  /// @throws IOException also if the response exceeds the size limit
  public Whole whole(Request request) throws IOException, InterruptedException {
    return complete(exchange(request, Purpose.CALL), () -> secrets(request.url(), true));
  }

  /// Like [#whole], for a request that is safe to repeat. Like a `GET`, it is sent once more if the
  /// connection is lost before the response begins.
  public Whole query(Request request) throws IOException, InterruptedException {
    return complete(exchange(request, Purpose.QUERY), () -> secrets(request.url(), true));
  }

  /// Like [#whole], for a response of any duration from a URL whose path and query are not secret.
  /// The timeout limits each wait for data, and not the whole exchange.
  ///
  /// @param sink if given, gets the body of a 200 response as a stream
  public Whole download(Request request, @Nullable OutputStream sink)
      throws IOException, InterruptedException {
    Duration idle =
        request.timeout().isPositive() ? request.timeout() : network.rules().limits().whole();
    return complete(
        exchange(request, new Policy(Duration.ZERO, idle, Purpose.CALL, sink)),
        () -> secrets(request.url(), false));
  }

  private Whole complete(Exchange.Raw raw, Supplier<Redaction> redaction) throws IOException {
    IOException broken = raw.broken();
    if (broken != null) {
      throw broken;
    }
    if (raw.cut()) {
      throw new IOException(
          "the response exceeds " + network.rules().limits().answerBytes() + " bytes");
    }
    invalidateRejectedToken(raw);
    String type = raw.headers().get(HttpHeader.CONTENT_TYPE);
    String later = raw.headers().get(HttpHeader.RETRY_AFTER);
    return new Whole(
        raw.status(),
        type == null ? "" : type,
        later == null ? "" : later,
        raw.status() < MULTIPLE_CHOICES
            ? raw.body()
            : redaction.get().of(raw.text()).getBytes(StandardCharsets.UTF_8));
  }

  /// What to hide in an error page, which may repeat the request. The path and the query are hidden
  /// only as a whole, because their words can also be ordinary text.
  private Redaction secrets(URI url, boolean pathIsSecret) {
    var secrets = new ArrayList<Secret>(settings.secrets());
    var urls =
        new ArrayList<>(ProxyRules.of(settings.proxy(), network.rules().environment()).all());
    urls.add(url);
    for (URI each : urls) {
      WebUrl.login(each)
          .ifPresent(login -> {
            String password = login.substring(login.indexOf(':') + 1);
            secrets.add(Secret.of(password));
            secrets.add(Secret.of(HttpClients.decoded(password)));
            secrets.add(Secret.of(basicFromUrl(login)));
          });
    }
    if (pathIsSecret) {
      Stream.of(url.getRawQuery(), url.getRawPath())
          .filter(Objects::nonNull)
          .forEach(part -> secrets.add(Secret.of(part)));
    }
    return new Redaction(secrets);
  }

  /// Sends a request and reads the response. If the server accepts the request and redirects to a
  /// result page, that page is the response. This applies to a 303, and to a 302 whose target only
  /// supports `GET`.
  ///
  /// @throws IOException also if the request leads to a login page
  public HttpResponse send(Request request) throws IOException, InterruptedException {
    Exchange.Raw raw = exchange(request, Purpose.NOTIFICATION);
    if (LoginPages.isLogin(raw)) {
      throw loginRequired();
    }
    return response(raw);
  }

  private IOException loginRequired() {
    tokens.ifPresent(OAuth2Tokens::forget);
    return new LoginPages.LoginRequiredException();
  }

  /// The timeouts and redirect handling of one exchange.
  private record Policy(
      Duration total, Duration idle, Purpose purpose, @Nullable OutputStream sink) {
    boolean fetchesResultPage() {
      return purpose == Purpose.NOTIFICATION;
    }
  }

  private enum Purpose {
    NOTIFICATION,
    CALL,
    QUERY
  }

  /// One request in a chain of redirects.
  ///
  /// @param trusted whether it may carry credentials
  /// @param redirects how many redirects led to it
  private record Hop(Request request, boolean trusted, int redirects) {
    Hop to(URI url) {
      return new Hop(
          new Request(request.method(), url, request.body(), request.headers(), request.timeout()),
          trusted && isSameSite(request.url(), url),
          redirects + 1);
    }

    Hop asGet() {
      var headers = new HashMap<>(request.headers());
      headers.keySet().removeIf("Content-Type"::equalsIgnoreCase);
      return new Hop(
          new Request("GET", request.url(), new byte[0], headers, request.timeout()),
          trusted,
          redirects);
    }
  }

  private Exchange.Raw exchange(Request request, Purpose purpose)
      throws IOException, InterruptedException {
    if (request.timeout().isPositive()) {
      return exchange(request, new Policy(request.timeout(), request.timeout(), purpose, null));
    }
    Duration usual = network.rules().limits().whole();
    Duration whole = adaptiveTimeout;
    long started = System.nanoTime();
    try {
      Exchange.Raw raw = exchange(request, new Policy(whole, whole, purpose, null));
      if (System.nanoTime() - started < usual.toNanos()) {
        adaptiveTimeout = usual;
      }
      return raw;
    } catch (Exchange.ResponseTimeoutException e) {
      Duration max = usual.compareTo(MAX_TIMEOUT) > 0 ? usual : MAX_TIMEOUT;
      Duration longer = whole.multipliedBy(2);
      adaptiveTimeout = longer.compareTo(max) < 0 ? longer : max;
      throw e;
    }
  }

  private Exchange.Raw exchange(Request request, Policy policy)
      throws IOException, InterruptedException {
    return follow(new Hop(request, true, 0), policy);
  }

  private Exchange.Raw follow(Hop hop, Policy policy) throws IOException, InterruptedException {
    if (hop.redirects() > MAX_REDIRECTS) {
      throw new RedactedException("stopped after " + MAX_REDIRECTS + " redirects");
    }
    Exchange.Raw response = execute(hop, policy);
    Optional<URI> location = location(hop.request().url(), response);
    if (location.isEmpty()) {
      return response;
    }
    URI from = hop.request().url();
    if (policy.fetchesResultPage() && LoginPages.isLogin(from, location.get())) {
      throw loginRequired();
    }
    Exchange.Raw last = redirected(hop.to(location.get()), response, policy);
    if (policy.fetchesResultPage() && LoginPages.isLogin(from, location.get(), last)) {
      throw loginRequired();
    }
    return last;
  }

  /// Sends the request that a redirect asks for.
  private Exchange.Raw redirected(Hop next, Exchange.Raw response, Policy policy)
      throws IOException, InterruptedException {
    if (next.request().method().equals("GET")) {
      return follow(next, policy);
    }
    if (response.status() == SEE_OTHER) {
      return policy.fetchesResultPage() ? follow(next.asGet(), policy) : response;
    }
    Exchange.Raw repeated = follow(next, policy);
    if (response.status() == FOUND
        && policy.fetchesResultPage()
        && METHOD_UNSUPPORTED.contains(repeated.status())) {
      Exchange.Raw page = follow(next.asGet(), policy);
      return page.status() < MULTIPLE_CHOICES ? page : repeated;
    }
    return repeated;
  }

  private Exchange.Raw execute(Hop hop, Policy policy) throws IOException, InterruptedException {
    Request request = hop.request();
    URI url = checked(request.url());
    try (LiveClient.Lease lease = client.acquire()) {
      return Exchange.run(
          lease.client(),
          new Exchange.RawRequest(
              request.method(),
              WebUrl.withoutLogin(url),
              request.body(),
              headers(request, url, hop.trusted()),
              policy.total(),
              policy.idle(),
              request.method().equals("GET") || policy.purpose() == Purpose.QUERY),
          network.rules().limits().answerBytes(),
          responseMemory,
          policy.sink());
    }
  }

  private static URI checked(URI url) throws UnsendableException {
    if (!WebUrl.isHttp(url) || WebUrl.host(url).isEmpty()) {
      throw new UnsendableException("the URL <redacted> must use http or https and have a host");
    }
    return url;
  }

  /// The target of a redirect, if redirects are enabled.
  private Optional<URI> location(URI from, Exchange.Raw raw) throws UnsendableException {
    String to = raw.headers().get(HttpHeader.LOCATION);
    if (!settings.followsRedirects() || !REDIRECTS.contains(raw.status()) || to == null) {

      return Optional.empty();
    }
    try {
      return Optional.of(WebUrl.withoutLogin(from).resolve(WebUrl.parse(to)));
    } catch (IllegalArgumentException e) {
      throw new UnsendableException("the redirect has an invalid Location header");
    }
  }

  /// Whether the target is the same host or a subdomain, without a downgrade from HTTPS.
  private static boolean isSameSite(URI from, URI to) {
    String before = WebUrl.host(from).orElseThrow().toLowerCase(Locale.ROOT);
    String after = WebUrl.host(to).orElse("").toLowerCase(Locale.ROOT);
    boolean downgrade = "https".equals(from.getScheme()) && !"https".equals(to.getScheme());
    return !downgrade && (after.equals(before) || after.endsWith("." + before));
  }

  private List<HttpField> headers(Request request, URI url, boolean trusted)
      throws IOException, InterruptedException {
    var fields = new ArrayList<HttpField>();
    if (!request.headers().containsKey("User-Agent")) {
      fields.add(header("User-Agent", network.rules().userAgent()));
    }
    if (network.isForTeams()) {
      fields.add(header(TenantHeader.TEAM_RECEIVER, "true"));
    }
    for (Map.Entry<String, String> each : request.headers().entrySet()) {
      if (trusted || !CREDENTIAL_HEADERS.contains(each.getKey().toLowerCase(Locale.ROOT))) {
        fields.add(header(each.getKey(), each.getValue()));
      }
    }
    if (!trusted) {
      return fields;
    }
    if (signing.isPresent()) {
      for (Map.Entry<String, String> each : signing.get().headers(request).entrySet()) {
        fields.add(header(each.getKey(), each.getValue()));
      }
    } else if (request.headers().keySet().stream().noneMatch("Authorization"::equalsIgnoreCase)) {
      Optional<String> authorization = authorization(url);
      if (authorization.isPresent()) {
        fields.add(header("Authorization", authorization.get()));
      }
    }
    for (Map.Entry<String, List<Secret>> header : settings.headers().entrySet()) {
      // A configured tenant is the default for requests that name none.
      if (header.getKey().equalsIgnoreCase(TenantHeader.NAME)
          && request.headers().containsKey(TenantHeader.NAME)) {
        continue;
      }
      for (Secret value : header.getValue()) {
        fields.add(header(header.getKey(), value.reveal()));
      }
    }
    return fields;
  }

  /// Creates a header whose value is sent as UTF-8. Jetty writes one byte for each character.
  static HttpField header(String name, String value) throws UnsendableException {
    String bytes =
        new String(value.strip().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    if (!HEADER.matcher(bytes).matches()) {
      throw new UnsendableException(
          "the value of header " + name + " contains a control character");
    }
    return new HttpField(name, bytes);
  }

  private Optional<String> authorization(URI url) throws IOException, InterruptedException {
    return switch (settings.authorization()) {
      case Authorization.Signed _ -> Optional.empty();
      case Authorization.None() -> WebUrl.login(url).map(HttpSender::basicFromUrl);
      case Authorization.Basic(Secret user, Secret password) ->
          Optional.of(basic(user.reveal() + ":" + password.reveal()));
      case Authorization.Token(String type, Secret credentials) ->
          Optional.of(type + " " + credentials.reveal());
      case Authorization.OAuth2 _ ->
          tokens.isEmpty() ? Optional.empty() : Optional.of("Bearer " + tokens.get().token());
    };
  }

  private static String basicFromUrl(String userInfo) {
    return basic(HttpClients.decoded(userInfo.contains(":") ? userInfo : userInfo + ":"));
  }

  static String basic(String both) {
    return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
  }

  private void invalidateRejectedToken(Exchange.Raw raw) {
    if (raw.status() == 401) {
      tokens.ifPresent(OAuth2Tokens::forget);
    }
  }

  private HttpResponse response(Exchange.Raw raw) {
    invalidateRejectedToken(raw);
    Instant now = network.rules().clock().instant();
    String type = raw.headers().get(HttpHeader.CONTENT_TYPE);
    return new HttpResponse(
        raw.status(),
        type == null ? "" : type,
        raw.text(),
        RetryAfter.parse(raw.headers().get(HttpHeader.RETRY_AFTER), now),
        Optional.ofNullable(raw.broken()),
        raw.headers().stream()
            .filter(field -> field.getHeader() != HttpHeader.SET_COOKIE)
            .collect(
                Collectors.toMap(
                    field -> field.getLowerCaseName(),
                    field -> Objects.toString(field.getValue(), ""),
                    (a, b) -> a + ", " + b)));
  }

  /// The `Content-Type` header for JSON.
  public static Map<String, String> json() {
    return Map.of("Content-Type", "application/json");
  }
}
