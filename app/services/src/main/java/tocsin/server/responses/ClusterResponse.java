package tocsin.server.responses;

import java.util.List;
import java.util.Optional;

/// The cluster as one member sees it.
public record ClusterResponse(
    String name,
    String status,
    String version,
    List<Member> members,
    List<Unreachable> unreachable,
    List<Configuration> configurations,
    List<MapState> maps) {
  public record Member(String name, String address, double clockSkewSeconds) {}

  public record Unreachable(
      Optional<String> name,
      String address,
      String reason,
      String message,
      double durationSeconds) {}

  public record Configuration(
      String member,
      String rulesHash,
      String routingHash,
      boolean samplesComplete,
      long ownedGroups,
      List<String> outdatedGroups) {}

  public record MapState(
      String name, long entries, String digest, boolean durable, String error, List<Peer> peers) {}

  public record Peer(String name, double lagSeconds, long waiting, boolean inSync) {}
}
