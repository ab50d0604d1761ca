package tocsin.server.http.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;
import tocsin.config.web.Authentication.Oidc;
import tocsin.http.Network;
import tocsin.server.http.Caller;
import tocsin.server.http.EndedSessions;
import tocsin.server.http.security.EncryptedCookies.CookieId;
import tocsin.server.http.security.OidcClient.Attempt;

/// The browser's side of OpenID Connect: the login routes and the session cookie.
public final class OidcLogin {
  private static final String LOGIN = "/-/login";
  private static final String CALLBACK = "/-/login/callback";
  private static final String LOGOUT = "/-/logout";

  /// The routes that are served without authentication if `oidc` is configured.
  public static final Set<String> ROUTES =
      Set.of("GET " + LOGIN, "GET " + CALLBACK, "POST " + LOGOUT);

  /// The parameter that says that `next` includes the link's fragment.
  private static final String COMPLETE = "complete";

  private static final Logger LOG = LoggerFactory.getLogger(OidcLogin.class);
  private static final CookieId SESSION = new CookieId("tocsin_session", "");
  private static final Duration LOGIN_TIMEOUT = Duration.ofMinutes(15);
  private static final Duration ANY_LIFETIME = ChronoUnit.MILLENNIA.getDuration();
  private static final int MAX_CONCURRENT = 32;

  /// A path below the external URL that is safe in a header and fits into a cookie.
  private static final Pattern RETURN_PATH = Pattern.compile("/[!-~]{0,2000}");

  private final Oidc config;
  private final String externalUrl;
  private final OidcClient client;
  private final EncryptedCookies cookies;
  private final WebConfigMetrics metrics;
  private final Supplier<EndedSessions> ended;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

  /// Holds groups instead of a role, so that changes to `group_roles` apply to open sessions.
  record Session(String user, List<String> groups) {}

  OidcLogin(
      Oidc config,
      String externalUrl,
      Network network,
      WebConfigMetrics metrics,
      Supplier<EndedSessions> ended) {
    this.ended = ended;
    this.config = config;
    this.externalUrl = externalUrl;
    this.metrics = metrics;
    client = new OidcClient(config, URI.create(externalUrl + CALLBACK), network);
    cookies = new EncryptedCookies(config, URI.create(externalUrl), network.rules().clock());
  }

  Oidc config() {
    return config;
  }

  /// Returns empty without a session that grants a role. A new login then fetches the current
  /// groups.
  Optional<Access> authenticate(Request request) throws InterruptedException {
    for (var cookie : cookies.read(request, SESSION, Session.class, config.sessionDuration())) {
      if (!ended.get().contains(cookie.id())) {
        return Optional.of(access(cookie.value())).filter(Access.Granted.class::isInstance);
      }
    }
    return Optional.empty();
  }

  private Reply logOut(Request request, Response response) throws InterruptedException {
    cookies.remove(response, SESSION);
    try {
      // A session that a shorter session_duration has ended would return with a longer one.
      for (var cookie : cookies.read(request, SESSION, Session.class, ANY_LIFETIME)) {
        ended.get().add(cookie.id(), cookie.expiry());
      }
      return page(200, "You are logged out of Tocsin.");
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e.getMessage()).log("Recording a logout failed");
      return page(
          503,
          "This browser is logged out, but a copy of its cookie may still work, because "
              + e.getMessage()
              + ".");
    }
  }

  private Access access(Session session) {
    return Access.byGroups(session.user(), session.groups(), config.roles(), Caller.Method.SESSION);
  }

  /// Goes through the external URL, so that cookies are set for the host that gets the callback.
  Reply redirectToLogin(String next) {
    return new Reply.Redirect(loginUrl(next));
  }

  private String loginUrl(String next) {
    return externalUrl + LOGIN + "?next=" + URLEncoder.encode(returnPath(next), UTF_8);
  }

  /// Whether a browser may hold a fragment, such as `#/alerts?receiver=shop`, that `next` lacks.
  /// The browser keeps it across redirects, but drops it at the provider's password form. Other
  /// clients cannot run the script that saves it.
  private static boolean mayHaveFragment(Request request) {
    String agent = request.getHeaders().get(HttpHeader.USER_AGENT);
    return agent != null && agent.startsWith("Mozilla/") && parameter(request, COMPLETE).isEmpty();
  }

  /// Serves one of [#ROUTES].
  Reply serve(String path, Request request, Response response) throws InterruptedException {
    if (path.equals(LOGOUT)) {
      return logOut(request, response);
    }
    if (path.equals(LOGIN) && mayHaveFragment(request)) {
      return new Reply.FragmentPage(loginUrl(parameter(request, "next")) + "&" + COMPLETE + "=1");
    }
    if (!permits.tryAcquire()) {
      metrics.rejected("busy");
      return page(503, "Too many logins are in progress.");
    }
    try {
      return path.equals(LOGIN) ? begin(request, response) : complete(request, response);
    } catch (LoginException e) {
      metrics.login(false);
      Throwable cause = e.getCause();
      LOG.atWarn()
          .addKeyValue("issuer", config.issuer())
          .addKeyValue("err", e.getMessage() + (cause == null ? "" : ": " + cause.getMessage()))
          .log("Login failed");
      return page(
          e.status(),
          "Login failed: "
              + e.getMessage()
              + (cause == null ? "." : ". The server log has the cause."));
    } finally {
      permits.release();
    }
  }

  private Reply begin(Request request, Response response)
      throws LoginException, InterruptedException {
    Attempt attempt = Attempt.returningTo(returnPath(parameter(request, "next")));
    URI provider = client.authorizationUrl(attempt);
    cookies.write(response, attemptKey(attempt.state()), attempt, LOGIN_TIMEOUT);
    return new Reply.Redirect(provider.toString());
  }

  private Reply complete(Request request, Response response)
      throws LoginException, InterruptedException {
    CookieId key = attemptKey(parameter(request, "state"));
    var attempts = cookies.read(request, key, Attempt.class, LOGIN_TIMEOUT);
    if (attempts.isEmpty()) {
      throw new LoginException(
          400, "it timed out, cookies are blocked, or the members' session secrets differ");
    }
    Attempt attempt = attempts.getFirst().value();
    cookies.remove(response, key);
    String code = parameter(request, "code");
    if (code.isBlank()) {
      throw new LoginException(
          403, "the provider responded with \"%.100s\"".formatted(parameter(request, "error")));
    }
    UserClaims claims = client.redeem(attempt, code);
    var session = new Session(claims.name(), claims.mappedGroups());
    if (claims.hasGroupOverage()) {
      LOG.atWarn()
          .addKeyValue("user", session.user())
          .addKeyValue("claim", config.groupsClaim())
          .log(
              "The provider left the groups out of the token, because the user has"
                  + " too many (group overage); use app roles with groups_claim:"
                  + " roles");
    }
    if (access(session) instanceof Access.Forbidden(String reason)) {
      throw new LoginException(
          403,
          claims.hasGroupOverage()
              ? "the provider left the groups of user \"%s\" out, because there are too many"
                  .formatted(session.user())
              : reason + ": " + claims.describeGroups());
    }
    cookies.write(response, SESSION, session, config.sessionDuration());
    metrics.login(true);
    LoggingEventBuilder line = LOG.atInfo().addKeyValue("user", session.user());
    if (session.groups().isEmpty() && !config.roles().groups().isEmpty()) {
      line.addKeyValue("reason", claims.describeGroups())
          .log(
              "User logged in with default_role, because group_roles lists none of"
                  + " the user's groups");
    } else {
      line.addKeyValue("groups", session.groups()).log("User logged in");
    }
    return new Reply.Redirect(externalUrl + attempt.next());
  }

  /// Each attempt has its own cookie, so that several tabs can log in at once.
  private static CookieId attemptKey(String state) {
    return new CookieId("tocsin_login_" + state, CALLBACK);
  }

  private static String returnPath(String next) {
    return RETURN_PATH.matcher(next).matches() ? next : "/";
  }

  private static String parameter(Request request, String name) {
    return Objects.requireNonNullElse(Request.extractQueryParameters(request).getValue(name), "");
  }

  private Reply page(int status, String message) {
    return new Reply.LoginPage(status, message, externalUrl + LOGIN);
  }
}
