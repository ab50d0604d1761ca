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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import tocsin.config.web.Role;
import tocsin.labels.Quoting;
import tocsin.loop.EventLoop;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.Heartbeats;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.responses.HeartbeatResponse;
import tocsin.server.responses.NameResponse;

/// `/api/tocsin/v1/heartbeats`. A team has the heartbeats whose alerts are in its scope.
@Path("/api/tocsin/v1/heartbeats")
@Scoped(Scoping.CONFINED)
@RequiresRole(Role.SENDER)
public final class HeartbeatsResource {
  private final Heartbeats heartbeats;
  private final EventLoop loop;

  public HeartbeatsResource(Heartbeats heartbeats, EventLoop loop) {
    this.heartbeats = heartbeats;
    this.loop = loop;
  }

  @GET
  @RequiresRole(Role.VIEWER)
  public Response list() throws InterruptedException {
    List<Heartbeats.Status> visible =
        LoopCalls.await(loop, () -> CompletableFuture.completedFuture(heartbeats.list())).stream()
            .filter(each -> isVisible(each.heartbeat()))
            .toList();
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
    return report(name, heartbeats::fail);
  }

  Response ping(String name) throws InterruptedException {
    return report(name, heartbeats::ping);
  }

  private Response report(String name, Function<Heartbeat, CompletionStage<Void>> write)
      throws InterruptedException {
    Heartbeat heartbeat =
        heartbeats
            .get(name)
            .filter(HeartbeatsResource::isVisible)
            .orElseThrow(() ->
                JsonAnswer.refused(
                    404, "the heartbeat " + Quoting.quote(name) + " does not exist"));
    LoopCalls.await(loop, () -> write.apply(heartbeat));
    return JsonAnswer.of(new NameResponse(name));
  }

  private static boolean isVisible(Heartbeat heartbeat) {
    return heartbeat.isVisibleTo(RequestScope.current());
  }
}
