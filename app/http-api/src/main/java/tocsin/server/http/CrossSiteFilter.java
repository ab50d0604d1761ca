package tocsin.server.http;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// Rejects requests by which another site would change something through a user's browser. It runs
/// before authentication and routing, so it covers every way to log in and every route, unless the
/// route is excepted here.
///
/// Browsers name a request's source in `Sec-Fetch-Site` or `Origin`. Other clients send neither and
/// pass, except with the console's forms, which are only for browsers. `SameSite` cookies would not
/// be enough: browsers send them from sibling domains, and passwords and certificates from
/// anywhere.
final class CrossSiteFilter extends Handler.Wrapper {
  private static final String SITE = "Sec-Fetch-Site";
  private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

  /// These change nothing, and accept `POST` only for the sake of long parameters.
  private static final Set<String> QUERIES =
      Set.of(
          "/api/v1/query",
          "/api/v1/query_range",
          "/api/v1/query_exemplars",
          "/api/v1/format_query",
          "/api/v1/parse_query",
          "/api/v1/series",
          "/api/v1/labels",
          "/graph",
          "/query",
          "/silences/preview");

  private static final Pattern ORIGIN = Pattern.compile("(https?)://[^/?#]+");

  private final String prefix;
  private final WebSecurity security;
  private final OtherSites others;

  CrossSiteFilter(HttpSettings settings, WebSecurity security, Handler inner) {
    super(inner);
    this.prefix = settings.prefix();
    this.others = settings.otherSites();
    this.security = security;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String origin = Objects.requireNonNullElse(request.getHeaders().get(HttpHeader.ORIGIN), "");
    if (isChangeFromOtherSite(request)) {
      boolean isApiCall = isDashboardCall(request, path(request));
      if (!isApiCall || !others.allow(origin)) {
        if (isApiCall) {
          others.triedToWrite(origin);
        }
        security.countForbidden();
        reject(path(request), others.refused(origin, isApiCall), response, callback);
        return true;
      }
    }
    if (isPreflightOfChange(request) && !others.allow(origin)) {
      others.triedToWrite(origin);
    }
    boolean asksForCors =
        request.getHeaders().contains(HttpHeader.ORIGIN) || request.getMethod().equals("OPTIONS");
    return super.handle(
        request, asksForCors ? limitedTo(origin, request, response) : response, callback);
  }

  private boolean isPreflightOfChange(Request request) {
    if (!request.getMethod().equals("OPTIONS")) {
      return false;
    }
    String method = request.getHeaders().get(HttpHeader.ACCESS_CONTROL_REQUEST_METHOD);
    return method != null && !SAFE_METHODS.contains(method) && path(request).startsWith("/api/v2/");
  }

  private boolean isChangeFromOtherSite(Request request) {
    if (SAFE_METHODS.contains(request.getMethod())) {
      return false;
    }
    String path = path(request);
    return isCrossSite(request, path) && !QUERIES.contains(path) && !isAlertSender(request, path);
  }

  /// The APIs allow any origin in their responses. This narrows that for all routes at once.
  private Response limitedTo(String origin, Request request, Response response) {
    var headers =
        new HttpFields.Mutable.Wrapper(response.getHeaders()) {
          @Override
          public @Nullable HttpField onAddField(HttpField field) {
            if (!field.is(HttpHeader.ACCESS_CONTROL_ALLOW_ORIGIN.asString())) {
              return field;
            }
            if (others.allow(origin)) {
              return new HttpField(HttpHeader.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
            }
            if (Browsers.sent(request.getHeaders()) && isCrossSite(request, path(request))) {
              others.hidFrom(origin);
            }
            return null;
          }
        };
    return new Response.Wrapper(request, response) {
      @Override
      public HttpFields.Mutable getHeaders() {
        return headers;
      }
    };
  }

  private String path(Request request) {
    return RoutePrefix.pathBelow(prefix, request);
  }

  private boolean isCrossSite(Request request, String path) {
    HttpFields headers = request.getHeaders();
    String site = headers.get(SITE);
    if (site != null) {
      return !site.equals("same-origin") && !site.equals("none");
    }
    String origin = headers.get(HttpHeader.ORIGIN);
    if (origin != null) {
      return !isOwn(origin, request);
    }
    return isConsoleForm(request, path)
        && !isOwn(Objects.requireNonNullElse(headers.get(HttpHeader.REFERER), ""), request);
  }

  private static boolean isConsoleForm(Request request, String path) {
    return !path.isEmpty()
        && !path.startsWith("/api/")
        && !path.startsWith("/-/")
        && !path.startsWith("/v2/")
        && hasType(request, "application/x-www-form-urlencoded");
  }

  /// Compares with the external URL, and with the host that the request was sent to. A proxy that
  /// replaces `Host` may pass it on in `X-Forwarded-Host`, which a page of another site cannot set:
  /// no preflight allows that header.
  private boolean isOwn(String url, Request request) {
    String origin = origin(url);
    if (origin.isEmpty()) {
      return false;
    }
    List<String> forwarded = request.getHeaders().getCSV(HttpHeader.X_FORWARDED_HOST, false);
    return origin.equals(origin(security.externalUrl()))
        || isOfHost(origin, request.getHttpURI().getAuthority())
        || (!forwarded.isEmpty() && isOfHost(origin, forwarded.getFirst()));
  }

  private static boolean isOfHost(String origin, @Nullable String host) {
    return origin.equals(origin("http://" + host)) || origin.equals(origin("https://" + host));
  }

  /// The scheme and authority without a default port; empty unless it is an HTTP URL.
  private static String origin(String url) {
    Matcher parts = ORIGIN.matcher(url.toLowerCase(Locale.ROOT));
    if (!parts.lookingAt()) {
      return "";
    }
    return parts.group().replaceFirst(parts.group(1).equals("https") ? ":443$" : ":80$", "");
  }

  /// Dashboards use Alertmanager's API from their own origin. A browser sends these requests only
  /// after a CORS preflight, which allows no stored credentials.
  private static boolean isDashboardCall(Request request, String path) {
    return path.startsWith("/api/v2/")
        && (request.getMethod().equals("DELETE") || hasType(request, "application/json"));
  }

  /// A sender that sets `Origin` must not lose alerts. A browser sends this request to another site
  /// only after a preflight, which allows only named sites, and no stored password.
  private static boolean isAlertSender(Request request, String path) {
    HttpFields headers = request.getHeaders();
    return path.equals("/api/v2/alerts")
        && hasType(request, "application/json")
        && (headers.contains(HttpHeader.AUTHORIZATION) || !Browsers.sent(headers))
        && !headers.contains(SITE);
  }

  private static boolean hasType(Request request, String type) {
    String given = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
    return given != null && given.split(";", 2)[0].strip().equalsIgnoreCase(type);
  }

  static void reject(String path, String reason, Response response, Callback callback) {
    boolean json = path.startsWith("/api/tocsin/");
    response.setStatus(HttpStatus.FORBIDDEN_403);
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, json ? "application/json" : "text/plain; charset=utf-8");
    response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
    Content.Sink.write(
        response, true, json ? "{\"error\":\"" + reason + "\"}\n" : reason + "\n", callback);
  }
}
