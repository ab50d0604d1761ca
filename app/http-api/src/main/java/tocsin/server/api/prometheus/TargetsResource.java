package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// Lists the external Alertmanagers. The scrape endpoints return empty results in Prometheus's
/// format, so that clients keep working.
@Path("/api/v1")
@Scoped(Scoping.SHARED)
public final class TargetsResource {
  private final Known alertmanagers;

  /// Provides the external Alertmanagers.
  @FunctionalInterface
  public interface Known {
    /// The current Alertmanagers.
    Alertmanagers.View view() throws InterruptedException;
  }

  /// Creates the resource.
  public TargetsResource(Known alertmanagers) {
    this.alertmanagers = alertmanagers;
  }

  /// The targets.
  @GET
  @Path("targets")
  public Response targets(@Context UriInfo uri) {
    String state = Parameters.of(uri).text("state").toLowerCase(java.util.Locale.ROOT);
    boolean active = state.isEmpty() || state.equals("any") || state.equals("active");
    boolean dropped = state.isEmpty() || state.equals("any") || state.equals("dropped");
    return Envelope.data(json -> {
      json.writeStartObject();
      json.writeFieldName("activeTargets");
      JsonTree.write(json, active ? List.of() : null);
      json.writeArrayFieldStart("droppedTargets");
      json.writeEndArray();
      json.writeFieldName("droppedTargetCounts");
      JsonTree.write(json, dropped ? Map.of() : null);
      json.writeEndObject();
    });
  }

  /// Target metadata.
  @GET
  @Path("targets/metadata")
  public Response metadata() {
    return tree(List.of());
  }

  /// The relabeling steps of a target.
  @GET
  @Path("targets/relabel_steps")
  public Response relabelSteps(@Context UriInfo uri) {
    String pool = Parameters.of(uri).text("scrapePool");
    if (pool.isEmpty()) {
      throw PromException.badData("no scrapePool parameter provided");
    }
    return unknown(pool);
  }

  /// The scrape pools.
  @GET
  @Path("scrape_pools")
  public Response pools() {
    return tree(Map.of("scrapePools", List.of()));
  }

  /// The configuration of a scrape pool.
  @GET
  @Path("scrape_pools/config")
  public Response poolConfig(@Context UriInfo uri) {
    return unknown(Parameters.of(uri).text("scrapePool"));
  }

  private static Response unknown(String pool) {
    return Envelope.error(404, "not_found", "unknown scrape pool \"" + pool + "\"");
  }

  /// The Alertmanagers that alerts are sent to.
  @GET
  @Path("alertmanagers")
  public Response alertmanagers() throws InterruptedException {
    Alertmanagers.View view = alertmanagers.view();
    var tree = new LinkedHashMap<String, Object>();
    tree.put("activeAlertmanagers", urls(view.active()));
    tree.put("droppedAlertmanagers", urls(view.dropped()));
    return tree(tree);
  }

  private static List<Map<String, String>> urls(List<String> shown) {
    return shown.stream().map(url -> Map.of("url", url)).toList();
  }

  private static Response tree(Object tree) {
    return Envelope.data(json -> JsonTree.write(json, tree));
  }
}
