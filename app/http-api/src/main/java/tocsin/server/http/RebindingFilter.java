package tocsin.server.http;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.X509;

/// Without a login, serves browsers only under the member's own names. A site can make its name
/// resolve to the member (DNS rebinding), and its pages then count as the member's own. With a
/// login they gain nothing, because browsers keep credentials by name.
final class RebindingFilter extends Handler.Wrapper {
  /// Monitors that imitate a browser call these. They reveal nothing, and any page can request them
  /// from its own origin too.
  private static final Pattern PROBES =
      Pattern.compile("/-/(healthy|ready)|(/api/tocsin/v1|/v2)/heartbeats/[^/]+/ping");

  private final String prefix;
  private final WebSecurity security;
  private final OtherSites others;

  RebindingFilter(HttpSettings settings, WebSecurity security, Handler inner) {
    super(inner);
    this.prefix = settings.prefix();
    this.others = settings.otherSites();
    this.security = security;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (mayBeFromPage(request) && !security.requiresAuthentication()) {
      Optional<String> foreign = foreignName(request);
      if (foreign.isPresent()) {
        security.countForbidden();
        CrossSiteFilter.reject(
            RoutePrefix.pathBelow(prefix, request),
            others.refusedName(foreign.get(), isFromProxy(foreign.get(), request)),
            response,
            callback);
        return true;
      }
    }
    return super.handle(request, response, callback);
  }

  private boolean mayBeFromPage(Request request) {
    HttpFields headers = request.getHeaders();
    String origin = headers.get(HttpHeader.ORIGIN);
    boolean isBrowser = Browsers.sent(headers);
    if (origin == null && !isBrowser) {
      return false;
    }
    String path = RoutePrefix.pathBelow(prefix, request);
    if (PROBES.matcher(path).matches() || (origin != null && others.allow(origin))) {
      return false;
    }
    // No sender may lose alerts for its headers. A browser's POST has both signs.
    boolean postsAlerts = request.getMethod().equals("POST") && path.equals("/api/v2/alerts");
    return !postsAlerts || (origin != null && isBrowser);
  }

  /// A page can set `X-Forwarded-Host` and a proxy can replace `Host`, so both must be own names.
  private Optional<String> foreignName(Request request) {
    var authorities =
        new ArrayList<>(request.getHeaders().getCSV(HttpHeader.X_FORWARDED_HOST, false));
    authorities.add(Objects.requireNonNullElse(request.getHttpURI().getAuthority(), ""));
    return authorities.stream().filter(each -> !isOwn(each, request)).findFirst();
  }

  private static boolean isFromProxy(String authority, Request request) {
    List<String> forwarded = request.getHeaders().getCSV(HttpHeader.X_FORWARDED_HOST, false);
    return !forwarded.isEmpty() && !forwarded.contains(authority);
  }

  private boolean isOwn(String authority, Request request) {
    String host = hostOf(authority);
    String external = security.externalUrl().replaceFirst("^[^/]*//([^/@]*@)?([^/?#]*).*", "$2");
    return host.equalsIgnoreCase(hostOf(external))
        || others.allow("http://" + authority)
        || others.allow("https://" + authority)
        || isInCertificate(host, request)
        || others.ownNames().include(host);
  }

  private static String hostOf(String authority) {
    return authority.replaceFirst("\\.?(:\\d*)?$", "");
  }

  private static boolean isInCertificate(String host, Request request) {
    if (!(request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE)
        instanceof EndPoint.SslSessionData tls)) {
      return false;
    }
    Certificate[] own = tls.sslSession().getLocalCertificates();
    return own != null
        && own[0] instanceof X509Certificate certificate
        && new X509(null, certificate).matches(host);
  }
}
