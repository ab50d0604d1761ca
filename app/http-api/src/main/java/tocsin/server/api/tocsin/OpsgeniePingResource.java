package tocsin.server.api.tocsin;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.UUID;
import tocsin.config.web.Role;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// Opsgenie's path for pings, so that its clients need only another host.
@Path("/v2/heartbeats")
@Scoped(Scoping.CONFINED)
@RequiresRole(Role.SENDER)
public final class OpsgeniePingResource {
  private final HeartbeatsResource heartbeats;

  public OpsgeniePingResource(HeartbeatsResource heartbeats) {
    this.heartbeats = heartbeats;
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

  private Response ping(String name) throws InterruptedException {
    long began = System.nanoTime();
    heartbeats.ping(name);
    double seconds = Duration.ofNanos(System.nanoTime() - began).toMillis() / 1e3;
    return JsonAnswer.of(
        202, new Pong("PONG - Heartbeat received", seconds, UUID.randomUUID().toString()));
  }

  private record Pong(String result, double took, String requestId) {}
}
