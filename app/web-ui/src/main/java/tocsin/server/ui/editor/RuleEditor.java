package tocsin.server.ui.editor;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Tenant;
import tocsin.server.replay.Replays;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Rendering;

/// What the editor's pages use.
public record RuleEditor(ConfigService configs, Trials trials, Replays replays) {
  static final String SECTION = "Rule editor";

  /// Creates the pages.
  public List<Object> pages(Supplier<Instant> clock, Rendering render) {
    return List.of(
        new GroupListPage(configs, clock, render),
        new RoutingVersionsPage(configs, clock, render),
        new GroupEditorPage(configs, new TrialResults(trials, replays), clock, render));
  }

  /// The link to a group, or to a new one if it has no name. It always names the tenant, because
  /// the default depends on the role that a request needs.
  public static String link(Tenant tenant, String namespace, String group) {
    return Link.to("rule-groups/edit")
        .with("tenant", tenant.toString())
        .with("namespace", namespace)
        .with("group", group)
        .toString();
  }

  /// Responds to a refusal that leaves nothing to edit.
  static Response refused(ConfigException refusal, Rendering render, UriInfo uri) {
    // A 401 would make the console report an expired login.
    int status = refusal.kind() == ConfigException.Kind.NO_TENANT ? 400 : refusal.kind().status();
    return render.error(
        status, SECTION, "Cannot open the stored configuration", refusal.reason(), uri);
  }
}
