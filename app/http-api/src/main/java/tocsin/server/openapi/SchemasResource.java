package tocsin.server.openapi;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import tocsin.server.files.FileSchemas;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// Serves the JSON Schemas of the configuration files.
@Path("/api/schemas/{name}")
@Scoped(Scoping.SHARED)
public final class SchemasResource {
  @GET
  public Response get(@PathParam("name") String name) {
    return FileSchemas.of(name.replaceFirst("\\.json$", ""))
        .map(schema -> Response.ok(schema, MediaType.APPLICATION_JSON_TYPE).build())
        .orElseThrow(() -> JsonAnswer.refused(404, "expected alertmanager.json or tocsin.json"));
  }
}
