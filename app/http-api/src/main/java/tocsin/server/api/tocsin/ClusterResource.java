package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import tocsin.mesh.MeshView;
import tocsin.mesh.Reachability;
import tocsin.mesh.UnreachablePeer;
import tocsin.rules.RuleMemberView;
import tocsin.rules.SampleCoverage;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.ClusterResponse;

/// `GET /api/tocsin/v1/cluster`: each member's clock skew and configuration, and each replicated
/// map's digest and replication lag.
@Path("/api/tocsin/v1/cluster")
@Scoped(Scoping.REFUSED)
public final class ClusterResource {

  private final Supplier<MeshView> mesh;
  private final Reachability reachability;
  private final Supplier<String> status;
  private final Supplier<List<RuleMemberView>> configurations;
  private final String version;

  /// Creates the resource.
  ///
  /// @param status `ready`, `settling` or `disabled`
  public ClusterResource(
      Supplier<MeshView> mesh,
      Reachability reachability,
      Supplier<String> status,
      Supplier<List<RuleMemberView>> configurations,
      String version) {
    this.configurations = configurations;
    this.mesh = mesh;
    this.reachability = reachability;
    this.status = status;
    this.version = version;
  }

  /// Returns the current state of the cluster.
  @GET
  public Response cluster() {
    MeshView view = mesh.get();
    return JsonAnswer.of(
        new ClusterResponse(
            view.self(),
            status.get(),
            version,
            Lists.transform(view.members(), ClusterResource::member),
            Lists.transform(reachability.unreachable(), ClusterResource::unreachable),
            Lists.transform(configurations.get(), ClusterResource::configuration),
            Lists.transform(view.maps(), ClusterResource::map)));
  }

  private static ClusterResponse.Member member(MeshView.Member member) {
    return new ClusterResponse.Member(member.name(), member.address(), seconds(member.skew()));
  }

  private static ClusterResponse.Unreachable unreachable(UnreachablePeer peer) {
    return new ClusterResponse.Unreachable(
        peer.name(), peer.address(), peer.cause().code(), peer.message(), seconds(peer.duration()));
  }

  private static ClusterResponse.Configuration configuration(RuleMemberView member) {
    return new ClusterResponse.Configuration(
        member.name(),
        member.rulesHash(),
        member.routingHash(),
        member.completeSince() == SampleCoverage.ALL,
        member.ownedGroups(),
        member.outdatedGroups());
  }

  private static ClusterResponse.MapState map(MeshView.MapView map) {
    return new ClusterResponse.MapState(
        map.name(),
        map.entries(),
        map.digest(),
        map.trouble().isEmpty(),
        map.trouble(),
        Lists.transform(map.peers(), ClusterResource::peer));
  }

  private static ClusterResponse.Peer peer(MeshView.Peer peer) {
    return new ClusterResponse.Peer(
        peer.name(), seconds(peer.lag()), peer.waiting(), peer.inSync());
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1e3;
  }
}
