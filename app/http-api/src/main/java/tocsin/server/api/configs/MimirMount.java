package tocsin.server.api.configs;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Scope;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Tenant;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;

/// Serves existing routes again below `/mimir`, and confines a request on any route to the tenant
/// that it names.
///
/// It rewrites the path before any other handler sees it, so authentication, the exceptions for
/// cross-site requests, roles and metrics are those of the route itself.
public final class MimirMount extends Handler.Wrapper {
  static final String BASE = "/mimir";
  static final String GROUPS = BASE + "/prometheus/config/v1/rules";
  static final String ALERTMANAGER = BASE + "/api/v1/alerts";
  static final String BUILD_INFO = BASE + "/api/v1/status/buildinfo";
  static final String PROMETHEUS = BASE + "/prometheus/api/v1";

  /// The first that matches applies.
  private static final List<Alias> ALIASES =
      List.of(
          new Alias(GROUPS, GROUPS),
          new Alias(BASE + "/api/v1/rules", GROUPS),
          new Alias(ALERTMANAGER, ALERTMANAGER),
          new Alias(PROMETHEUS + "/status/buildinfo", BUILD_INFO),
          new Alias(BASE + "/alertmanager/api/v1/status/buildinfo", BUILD_INFO),
          new Alias(PROMETHEUS + "/rules", PROMETHEUS + "/rules"),
          new Alias(PROMETHEUS + "/alerts", PROMETHEUS + "/alerts"),
          new Alias(PROMETHEUS, "/api/v1"),
          new Alias(BASE + "/alertmanager/api/v2", "/api/v2"),
          new Alias(BASE + "/api/v1/push", "/api/v1/write"),
          new Alias(BASE + "/otlp/v1/metrics", "/api/v1/otlp/v1/metrics"),
          new Alias(BASE + "/ready", "/-/ready"));

  private static final Pattern BARE_FILTER = Pattern.compile("(^|&)(file|rule_group|rule_name)=");

  private final String prefix;
  private final ConfigService configs;

  private record Alias(String from, String to) {
    /// Whether the target is a route of this package, which finds its tenant itself.
    boolean isOwn() {
      return to.startsWith(BASE);
    }
  }

  /// Creates the handler, which must be the outermost.
  ///
  /// @param prefix the route prefix
  public MimirMount(String prefix, ConfigService configs) {
    this.prefix = prefix;
    this.configs = configs;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = request.getHttpURI().getPath();
    // A path that is not clean is redirected or refused as it is.
    boolean mounted =
        path != null
            && path.startsWith(prefix + BASE)
            && !path.contains("//")
            && !(path + "/").contains("/../");
    if (mounted) {
      return super.handle(rewritten(request, path.substring(prefix.length())), response, callback);
    }
    List<String> tenants;
    try {
      tenants = tenants(request.getHeaders().getValuesList(Tenant.HEADER));
    } catch (ConfigException _) {
      return super.handle(refused(request), response, callback);
    }
    return super.handle(
        tenants.isEmpty()
            ? request
            : new Mounted(request, request.getHttpURI(), request.getHeaders(), tenants),
        response,
        callback);
  }

  /// Leaves the refusal to [MimirErrors], once the caller has been authenticated. Some routes of
  /// the compatible APIs bypass its filter, so their requests get a path that has no route.
  private Request refused(Request request) {
    String path = String.valueOf(request.getHttpURI().getPath());
    return path.startsWith(prefix + "/api/tocsin/")
        ? request
        : new Mounted(
            request,
            HttpURI.build(request.getHttpURI())
                .path(prefix + BASE + "/invalid-tenant")
                .asImmutable(),
            request.getHeaders(),
            List.of());
  }

  private Request rewritten(Request request, String path) {
    Alias alias =
        ALIASES.stream()
            .filter(each -> (path + "/").startsWith(each.from() + "/"))
            .findFirst()
            .orElse(null);
    if (alias == null) {
      return request;
    }
    List<String> tenants;
    try {
      tenants = tenants(request.getHeaders().getValuesList(Tenant.HEADER));
    } catch (ConfigException _) {
      // MimirErrors refuses it, once the caller has been authenticated.
      return request;
    }
    String rest = path.substring(alias.from().length());
    HttpURI.Mutable uri =
        HttpURI.build(request.getHttpURI())
            .path(prefix + alias.to() + (alias.to().equals(GROUPS) ? PathNames.hide(rest) : rest));
    String query = request.getHttpURI().getQuery();
    if (query != null && alias.to().equals(PROMETHEUS + "/rules")) {
      uri.query(BARE_FILTER.matcher(query).replaceAll("$1$2%5B%5D="));
    }
    if (!alias.isOwn()) {
      return new Mounted(request, uri.asImmutable(), request.getHeaders(), tenants);
    }
    // Uploads are YAML whatever their type. With curl's default, they would count as forms.
    HttpFields headers =
        HttpFields.build(request.getHeaders()).remove(HttpHeader.CONTENT_TYPE).asImmutable();
    return new Mounted(request, uri.asImmutable(), headers, List.of());
  }

  /// The names in the values of [Tenant#HEADER]. A query may have several, as `a|b`.
  ///
  /// @throws ConfigException if one is invalid
  static List<String> tenants(List<String> headers) {
    if (Set.copyOf(headers).size() > 1) {
      throw ConfigException.invalid("the request has several headers " + Tenant.HEADER);
    }
    return headers.stream()
        .filter(header -> !header.isEmpty())
        .flatMap(header -> Arrays.stream(header.split("\\|", -1)))
        .map(name -> Tenant.named(name).name())
        .distinct()
        .toList();
  }

  private final class Mounted extends Request.Wrapper {
    private final HttpURI uri;
    private final HttpFields headers;
    private final List<String> tenants;

    Mounted(Request request, HttpURI uri, HttpFields headers, List<String> tenants) {
      super(request);
      this.uri = uri;
      this.headers = headers;
      this.tenants = tenants;
    }

    @Override
    public HttpURI getHttpURI() {
      return uri;
    }

    @Override
    public HttpFields getHeaders() {
      return headers;
    }

    /// The tenant depends on the caller, who is not known until an inner handler has run.
    @Override
    public @Nullable Object getAttribute(String name) {
      if (!name.equals(RequestScope.TENANT)) {
        return super.getAttribute(name);
      }
      boolean isDefault =
          tenants.size() == 1 && configs.namesDefaultTenant(tenants.getFirst()) && isUnconfined();
      return tenants.isEmpty() || isDefault ? null : new Scope(configs.label(), tenants);
    }

    private boolean isUnconfined() {
      return !(super.getAttribute(Caller.ATTRIBUTE) instanceof Caller caller)
          || caller.grants().stream().anyMatch(grant -> grant.scope().isEmpty());
    }
  }
}
