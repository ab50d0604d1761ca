package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.function.Supplier;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// Serves the description. It is assembled on the first request, to keep start-up short.
@Path("/api/openapi.json")
@Scoped(Scoping.SHARED)
public final class OpenApiResource {
  private final Supplier<byte[]> json;

  /// Describes the server at this URL.
  public OpenApiResource(String externalUrl) {
    json = Suppliers.memoize(() -> render(externalUrl));
  }

  private static byte[] render(String externalUrl) {
    ObjectNode document = ApiDescription.load().document();
    document.putArray("servers").addObject().put("url", externalUrl);
    return document.toString().getBytes(UTF_8);
  }

  /// The OpenAPI document.
  @GET
  public Response get() {
    return Response.ok(json.get(), MediaType.APPLICATION_JSON_TYPE).build();
  }
}
