package tocsin.server.http.security;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.URIUtil;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Authentication.Oidc;
import tocsin.config.web.Role;
import tocsin.config.web.WebConfig;
import tocsin.server.http.Caller;
import tocsin.server.http.EndedSessions;
import tocsin.server.http.RouteTokens;

/// Tries the configured authentication methods, and responds to requests that pass none.
final class Authenticator {

  /// These routes verify the key of an event sender themselves.
  private static final Set<String> EVENT_ROUTES =
      Set.of("POST /v2/enqueue", "POST /v2/change/enqueue", "POST /api/tocsin/v1/events");

  /// This route verifies Slack's signature itself.
  private static final String SLACK_ROUTE = "POST /api/tocsin/v1/slack/actions";

  /// This route verifies Twilio's signature itself.
  private static final String TWILIO_ROUTE = "POST /api/tocsin/v1/twilio";

  private static final Set<String> PROBES = Set.of("/-/healthy", "/-/ready");

  private final SecurityEnvironment environment;
  private final String externalUrl;
  private final WebConfigMetrics metrics;
  private final AuthorizationHeader authorization;
  private volatile @Nullable OidcLogin currentLogin;
  private volatile RouteTokens routeTokens = RouteTokens.NONE;
  private volatile @Nullable EndedSessions endedSessions;

  Authenticator(SecurityEnvironment environment, String externalUrl, WebConfigMetrics metrics) {
    this.environment = environment;
    this.externalUrl = externalUrl;
    this.metrics = metrics;
    this.authorization = new AuthorizationHeader(environment.random());
  }

  /// Either stores the [Caller] in the request and returns empty, or returns the response to send
  /// instead of the application's.
  Optional<Reply> intercept(Request request, Response response, WebConfig config)
      throws InterruptedException {
    Optional<Caller> ofRoute = callerOfRoute(request);
    if (ofRoute.isPresent()) {
      return admit(request, ofRoute.get());
    }
    Optional<OidcLogin> login = config.authentication().oidc().map(this::login);
    if (login.isPresent() && OidcLogin.ROUTES.contains(request.getMethod() + " " + path(request))) {
      return Optional.of(login.get().serve(path(request), request, response));
    }
    // The proxy comes first, because it may pass on an Authorization header that was meant for
    // it.
    Access access =
        config
            .authentication()
            .proxy()
            .flatMap(proxy -> ProxyHeaders.authenticate(request, proxy))
            .or(() -> authorization.authenticate(request, config))
            .orElseGet(Access.Unauthenticated::new);
    if (access instanceof Access.Unauthenticated && login.isPresent()) {
      access = login.get().authenticate(request).orElse(access);
    }
    return switch (access) {
      case Access.Granted(Caller caller) -> admit(request, caller);
      case Access.Forbidden(String reason) -> Optional.of(forbid(reason));
      case Access.Busy() -> Optional.of(busy(response));
      case Access.Unauthenticated() ->
          Optional.of(
              login.isPresent() && isPageLoad(request) && !wantsPassword(request)
                  ? login.get().redirectToLogin(pathAndQuery(request))
                  : challenge(request, response, config));
    };
  }

  /// Confines a request to what paging needs, while no login can be checked.
  void admitAsSender(Request request) {
    if (!PROBES.contains(path(request))) {
      request.setAttribute(Caller.ATTRIBUTE, callerOfRoute(request).orElse(Caller.STRANGER));
    }
  }

  /// The caller of a route that has credentials of its own.
  private Optional<Caller> callerOfRoute(Request request) {
    String route = request.getMethod() + " " + path(request);
    if (SLACK_ROUTE.equals(route)) {
      return Optional.of(new Caller("slack", Role.VIEWER));
    }
    if (TWILIO_ROUTE.equals(route)) {
      return Optional.of(new Caller("twilio", Role.VIEWER));
    }
    if (EVENT_ROUTES.contains(route)) {
      return Optional.of(new Caller("events", Role.VIEWER));
    }
    return routeTokens.authenticate(
        request.getMethod(), URIUtil.decodePath(path(request)), () -> PresentedTokens.of(request));
  }

  void admit(RouteTokens tokens) {
    routeTokens = tokens;
  }

  void use(EndedSessions sessions) {
    endedSessions = sessions;
  }

  Handler refusingWrongTokens(Handler inner) {
    return new WrongTokenFilter(environment.prefix(), () -> routeTokens, inner);
  }

  private OidcLogin login(Oidc config) {
    OidcLogin login = currentLogin;
    if (login == null || !login.config().equals(config)) {
      login =
          new OidcLogin(
              config,
              externalUrl,
              environment.network(),
              metrics,
              () -> Objects.requireNonNull(endedSessions));
      currentLogin = login;
    }
    return login;
  }

  private static Optional<Reply> admit(Request request, Caller caller) {
    request.setAttribute(Caller.ATTRIBUTE, caller);
    return Optional.empty();
  }

  private Reply forbid(String reason) {
    metrics.rejected("forbidden");
    return new Reply.Text(HttpStatus.FORBIDDEN_403, reason);
  }

  private Reply busy(Response response) {
    metrics.rejected("busy");
    response.getHeaders().put(HttpHeader.RETRY_AFTER, "1");
    return Reply.status(HttpStatus.SERVICE_UNAVAILABLE_503);
  }

  private Reply challenge(Request request, Response response, WebConfig config) {
    metrics.rejected("unauthorized");
    // A page that polls after its session has expired must not open a password dialog.
    boolean fromExpiredPage =
        config.authentication().oidc().isPresent()
            && request.getHeaders().contains(HttpHeader.REFERER)
            && !wantsPassword(request);
    if (!config.users().isEmpty() && !fromExpiredPage) {
      response.getHeaders().add(HttpHeader.WWW_AUTHENTICATE, "Basic");
    }
    if (config.authentication().configured()) {
      response.getHeaders().add(HttpHeader.WWW_AUTHENTICATE, "Bearer realm=\"Tocsin\"");
    }
    boolean isForm =
        fromExpiredPage
            && request.getMethod().equals("POST")
            && "navigate".equals(request.getHeaders().get("Sec-Fetch-Mode"));
    return isForm
        ? new Reply.Text(
            HttpStatus.UNAUTHORIZED_401,
            "Your login has ended, so nothing was saved. Go back to log in. The form will have your"
                + " draft.")
        : Reply.status(HttpStatus.UNAUTHORIZED_401);
  }

  private static boolean isPageLoad(Request request) {
    String accept = request.getHeaders().get(HttpHeader.ACCEPT);
    return request.getMethod().equals("GET") && accept != null && accept.contains("text/html");
  }

  /// The way to log in while the provider is down.
  private static boolean wantsPassword(Request request) {
    return "login=password".equals(request.getHttpURI().getQuery());
  }

  /// The raw path below the route prefix, or `/` if it is outside.
  private String path(Request request) {
    String path = request.getHttpURI().getPath();
    String prefix = environment.prefix();
    return path != null && path.startsWith(prefix + "/") ? path.substring(prefix.length()) : "/";
  }

  private String pathAndQuery(Request request) {
    String query = request.getHttpURI().getQuery();
    return path(request) + (query == null ? "" : "?" + query);
  }
}
