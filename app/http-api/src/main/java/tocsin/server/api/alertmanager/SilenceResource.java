package tocsin.server.api.alertmanager;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.regex.Pattern;
import tocsin.labels.Quoting;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.SilenceService;

/// `GET` and `DELETE /api/v2/silence/{id}`.
@Path("/api/v2/silence/{id}")
@Scoped(Scoping.CONFINED)
public final class SilenceResource {
  private static final Pattern UUID =
      Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

  private final SilenceService service;

  /// Creates the resource.
  public SilenceResource(SilenceService service) {
    this.service = service;
  }

  /// Returns a silence.
  @GET
  public Response get(@PathParam("id") String id) throws InterruptedException {
    return service
        .get(RequestScope.current(), checked(id))
        .map(silence -> ViewWriter.answer(writer -> writer.silence(silence)))
        .orElseGet(SilenceResource::unknown);
  }

  /// Expires a silence.
  @DELETE
  public Response delete(@PathParam("id") String id) throws InterruptedException {
    return service.expire(RequestScope.current(), checked(id), Caller.current().name())
        ? Response.ok().build()
        : unknown();
  }

  /// The empty entity keeps the error mapper from adding a body.
  private static Response unknown() {
    return Response.status(404).entity("").build();
  }

  private static String checked(String id) {
    if (!UUID.matcher(id).matches()) {
      throw ApiException.framework(
          422, 601, "silenceID in path must be of type uuid: " + Quoting.quote(id));
    }
    return id;
  }
}
