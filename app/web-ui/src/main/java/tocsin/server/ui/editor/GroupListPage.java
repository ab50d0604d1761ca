package tocsin.server.ui.editor;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.labels.Scope;
import tocsin.server.configs.Change;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;
import tocsin.server.configs.Tenant;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Paging;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// Lists a tenant's stored rule groups.
@Path("/rule-groups")
@Scoped(Scoping.CONFINED)
public final class GroupListPage {
  private static final int PAGE_SIZE = 100;

  private final ConfigService configs;
  private final Supplier<Instant> clock;
  private final Rendering render;

  GroupListPage(ConfigService configs, Supplier<Instant> clock, Rendering render) {
    this.configs = configs;
    this.clock = clock;
    this.render = render;
  }

  /// @param create the link to a new group
  /// @param routing the link to the versions of the routes; empty if the user may not read them
  record Model(
      String tenant,
      List<String> tenants,
      boolean choosesTenant,
      String search,
      List<Row> rows,
      Paging paging,
      String what,
      String create,
      String routing) {}

  /// @param overwrote whether its newest version was written without knowing the previous one
  record Row(
      String namespace,
      String name,
      String link,
      Ago at,
      String author,
      boolean deleted,
      boolean overwrote) {}

  /// The groups, with those that were deleted and can be restored.
  @GET
  public Response list(@Context UriInfo uri, @Context HttpHeaders headers) {
    try {
      return render.answer(
          Page.still("rule-groups", RuleEditor.SECTION, RuleEditor.SECTION, model(Fields.of(uri))),
          uri,
          headers);
    } catch (ConfigException e) {
      return RuleEditor.refused(e, render, uri);
    }
  }

  private Model model(Fields query) {
    Optional<Scope> scope = RequestScope.current();
    List<String> tenants = configs.tenants(scope).stream().map(Tenant::toString).toList();
    String asked = query.get("tenant");
    Tenant tenant =
        configs.tenant(scope, asked.isEmpty() && !tenants.isEmpty() ? tenants.getFirst() : asked);
    String search = query.get("search");
    List<Map.Entry<DocumentKey, History>> groups =
        configs.groups(tenant).entrySet().stream()
            .filter(each -> matches(each.getKey(), search))
            .toList();
    var page =
        Paging.cut(
            groups,
            Paging.page(query.get("page")),
            PAGE_SIZE,
            number ->
                Link.to("rule-groups")
                    .with("tenant", tenant.toString())
                    .with("search", search)
                    .with("page", Integer.toString(number)));
    return new Model(
        tenant.toString(),
        tenants,
        scope.flatMap(Scope::onlyValue).isEmpty(),
        search,
        page.items().stream().map(each -> row(each.getKey(), each.getValue())).toList(),
        page.paging(),
        "groups",
        RuleEditor.link(tenant, "", ""),
        Caller.current()
            .grant(Role.ADMIN)
            .filter(held -> held.includes(new Grant(Role.ADMIN, tenant.scope(configs.label()))))
            .map(_ -> RoutingVersionsPage.link(tenant))
            .orElse(""));
  }

  private static boolean matches(DocumentKey key, String search) {
    return (key.namespace() + "/" + key.group())
        .toLowerCase(Locale.ROOT)
        .contains(search.toLowerCase(Locale.ROOT));
  }

  private Row row(DocumentKey key, History history) {
    Change newest = history.newest().orElseThrow();
    return new Row(
        key.namespace(),
        key.group(),
        RuleEditor.link(key.tenant(), key.namespace(), key.group()),
        Ago.of(newest.at(), clock.get()),
        newest.author(),
        newest.content().isEmpty(),
        history.isConcurrent(newest));
  }
}
