package tocsin.server.api.configs;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.util.List;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.Tenant;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.JsonAnswer;

/// Refuses invalid tenant headers, and turns refusals into responses: plain text for Mimir's
/// clients, and JSON in Tocsin's own API.
@PreMatching
public final class MimirErrors implements ContainerRequestFilter, ExceptionMapper<ConfigException> {
  @Context private UriInfo uri;

  @SuppressWarnings("NullAway.Init")
  public MimirErrors() {}

  @Override
  public void filter(ContainerRequestContext request) {
    var _ = MimirMount.tenants(request.getHeaders().getOrDefault(Tenant.HEADER, List.of()));
  }

  @Override
  public Response toResponse(ConfigException refusal) {
    int status = refusal.kind().status();
    Response.ResponseBuilder response =
        Response.fromResponse(
            ErrorShape.OWN.isFor("/" + uri.getPath())
                ? JsonAnswer.refused(status, refusal.reason()).getResponse()
                : ErrorShape.plain(status, refusal.reason() + "\n", List.of()));
    if (refusal.kind() == ConfigException.Kind.UNAVAILABLE) {
      response.header(HttpHeaders.RETRY_AFTER, "1");
    }
    return response.header("X-Content-Type-Options", "nosniff").build();
  }
}
