package tocsin.server.ui.editor;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.config.web.Role;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;
import tocsin.server.configs.Tenant;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.TeamNarrowing;

/// The versions of a tenant's uploaded Alertmanager configuration. They have its secrets, so
/// reading them needs the role that may write it.
@Path("/uploaded-config")
@RequiresRole(Role.ADMIN)
@Scoped(Scoping.CONFINED)
@TeamNarrowing.Exempt
public final class RoutingVersionsPage {
  private static final String TITLE = "Uploaded Alertmanager configuration";

  private final ConfigService configs;
  private final Supplier<Instant> clock;
  private final Rendering render;

  RoutingVersionsPage(ConfigService configs, Supplier<Instant> clock, Rendering render) {
    this.configs = configs;
    this.clock = clock;
    this.render = render;
  }

  /// @param base the version that a rollback from this page replaces
  record Model(String tenant, String base, String problem, List<VersionView> versions) {}

  static String link(Tenant tenant) {
    return Link.to("uploaded-config").with("tenant", tenant.toString()).toString();
  }

  /// The versions, each with its difference from the previous one.
  @GET
  public Response versions(@Context UriInfo uri, @Context HttpHeaders headers) {
    try {
      return render.answer(200, page(key(Fields.of(uri)), ""), uri, headers);
    } catch (ConfigException e) {
      return RuleEditor.refused(e, render, uri);
    }
  }

  /// Restores a version, unless there is a newer one than the page showed.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response rollBack(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var form = new Fields(body);
    try {
      DocumentKey key = key(form);
      try {
        configs.rollBack(
            key,
            form.get("version"),
            new ConfigService.Edit(form.author(), Optional.of(form.get("base"))));
        return Notice.done(
            uri, link(key.tenant()), "Restored the earlier version of this configuration.");
      } catch (ConfigException e) {
        return render.answer(
            e.kind().status(), page(key, "Nothing was restored: " + e.reason()), uri, headers);
      }
    } catch (ConfigException e) {
      return RuleEditor.refused(e, render, uri);
    }
  }

  private DocumentKey key(Fields fields) {
    return DocumentKey.alertmanager(configs.tenant(RequestScope.current(), fields.get("tenant")));
  }

  private Page page(DocumentKey key, String problem) {
    History history = configs.history(key);
    List<VersionView> versions = VersionView.all(history, clock.get());
    return Page.still(
        "uploaded-config",
        TITLE,
        RuleEditor.SECTION,
        new Model(key.tenant().toString(), history.version(), problem, versions));
  }
}
