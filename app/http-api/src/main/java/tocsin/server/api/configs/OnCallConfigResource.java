package tocsin.server.api.configs;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import tocsin.config.web.Role;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.Upload;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// A tenant's sections `on_call` and `outbox`, for which Mimir's clients have no place. They can
/// have secrets.
@Path("/api/tocsin/v1/config/on-call")
@RequiresRole(Role.ADMIN)
@Scoped(Scoping.CONFINED)
public final class OnCallConfigResource {
  private final ConfigService configs;

  public OnCallConfigResource(ConfigService configs) {
    this.configs = configs;
  }

  @GET
  public Response get(@Context HttpHeaders headers) {
    return Requests.yaml(
        configs
            .history(key(headers))
            .content()
            .orElseThrow(() -> ConfigException.notFound("no configuration has been stored"))
            .text());
  }

  @PUT
  public Response put(InputStream body, @Context HttpHeaders headers)
      throws IOException, InterruptedException {
    configs.put(key(headers), Content.of(Upload.text(body)), Requests.edit());
    return Response.ok().build();
  }

  @DELETE
  public Response delete(@Context HttpHeaders headers) throws InterruptedException {
    configs.delete(key(headers), Requests.edit());
    return Response.ok().build();
  }

  private DocumentKey key(HttpHeaders headers) {
    return DocumentKey.onCall(Requests.tenant(configs, headers));
  }
}
