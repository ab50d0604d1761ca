package tocsin.server.api.configs;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.server.api.prometheus.RulesResource;
import tocsin.server.configs.ConfigService;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.RuleService;

/// Prometheus's lists of rules and alerts, for a tenant's stored groups alone. Each group's `file`
/// is its namespace, which is how Grafana finds its definition.
@Path(MimirMount.PROMETHEUS)
@Scoped(Scoping.CONFINED)
public final class TenantRulesResource {
  private final ConfigService configs;
  private final RuleService rules;
  private final Function<String, List<Matcher>> selectors;

  /// Creates the resource.
  ///
  /// @param selectors parses a metric selector, or throws IllegalArgumentException
  public TenantRulesResource(
      ConfigService configs, RuleService rules, Function<String, List<Matcher>> selectors) {
    this.configs = configs;
    this.rules = rules;
    this.selectors = selectors;
  }

  /// The running groups and their rules.
  @GET
  @Path("rules")
  public Response rules(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return of(headers).rules(uri);
  }

  /// The alerts of those rules.
  @GET
  @Path("alerts")
  public Response alerts(@Context HttpHeaders headers) throws InterruptedException {
    return of(headers).alerts();
  }

  private RulesResource of(HttpHeaders headers) {
    String prefix = Requests.tenant(configs, headers).filePrefix();
    return new RulesResource(rules.below(prefix), selectors);
  }
}
