package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import tocsin.config.web.Role;
import tocsin.labels.Quoting;
import tocsin.oncall.Heartbeats;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.HeartbeatService;
import tocsin.server.responses.HeartbeatResponse;
import tocsin.server.responses.NameResponse;

/// `/api/tocsin/v1/heartbeats`. A team has the heartbeats whose alerts are in its scope.
@Path("/api/tocsin/v1/heartbeats")
@Scoped(Scoping.CONFINED)
@RequiresRole(Role.SENDER)
public final class HeartbeatsResource {
  private final HeartbeatService heartbeats;

  public HeartbeatsResource(HeartbeatService heartbeats) {
    this.heartbeats = heartbeats;
  }

  @GET
  @RequiresRole(Role.VIEWER)
  public Response list() throws InterruptedException {
    List<Heartbeats.Status> visible = heartbeats.list(RequestScope.current());
    return JsonAnswer.of(Lists.transform(visible, HeartbeatsResource::response));
  }

  private static HeartbeatResponse response(Heartbeats.Status status) {
    return new HeartbeatResponse(
        status.heartbeat().name(),
        status.state().name().toLowerCase(Locale.ROOT),
        status.lastPingAt(),
        status.dueAt());
  }

  @GET
  @Path("{name: .+}/ping")
  public Response get(@PathParam("name") String name) throws InterruptedException {
    return ping(name);
  }

  @POST
  @Path("{name: .+}/ping")
  public Response post(@PathParam("name") String name) throws InterruptedException {
    return ping(name);
  }

  @PUT
  @Path("{name: .+}/ping")
  public Response put(@PathParam("name") String name) throws InterruptedException {
    return ping(name);
  }

  @PATCH
  @Path("{name: .+}/ping")
  public Response patch(@PathParam("name") String name) throws InterruptedException {
    return ping(name);
  }

  /// Raises the alert at once, until the next ping.
  @POST
  @Path("{name: .+}/fail")
  public Response fail(@PathParam("name") String name) throws InterruptedException {
    return respond(name, heartbeats.fail(RequestScope.current(), name));
  }

  Response ping(String name) throws InterruptedException {
    return respond(name, heartbeats.ping(RequestScope.current(), name));
  }

  private static Response respond(String name, boolean exists) {
    if (!exists) {
      throw JsonAnswer.refused(404, "the heartbeat " + Quoting.quote(name) + " does not exist");
    }
    return JsonAnswer.of(new NameResponse(name));
  }
}
