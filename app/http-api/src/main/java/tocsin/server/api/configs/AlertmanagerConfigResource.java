package tocsin.server.api.configs;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import tocsin.config.web.Role;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.Upload;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// Mimir's routes for a tenant's Alertmanager configuration. Reading needs the same role as
/// writing, because the text has secrets.
@Path(MimirMount.ALERTMANAGER)
@RequiresRole(Role.ADMIN)
@Scoped(Scoping.CONFINED)
public final class AlertmanagerConfigResource {
  private final ConfigService configs;

  public AlertmanagerConfigResource(ConfigService configs) {
    this.configs = configs;
  }

  /// The stored configuration. Without one it is empty, because Grafana would show a 404 as an
  /// error.
  @GET
  public Response get(@Context HttpHeaders headers) {
    return Requests.yaml(
        Upload.print(configs.history(key(headers)).content().orElse(Content.of(""))));
  }

  /// Replaces the configuration and all templates.
  @POST
  public Response put(InputStream body, @Context HttpHeaders headers)
      throws IOException, InterruptedException {
    configs.put(key(headers), Upload.alertmanager(Upload.text(body)), Requests.edit());
    return Response.status(Response.Status.CREATED).build();
  }

  /// Deletes the configuration, so that the server's file applies again.
  @DELETE
  public Response delete(@Context HttpHeaders headers) throws InterruptedException {
    configs.delete(key(headers), Requests.edit());
    return Response.ok().build();
  }

  private DocumentKey key(HttpHeaders headers) {
    return DocumentKey.alertmanager(Requests.tenant(configs, headers));
  }
}
