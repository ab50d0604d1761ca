package tocsin.mesh.atomix;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import tocsin.mesh.swim.SwimTiming;
import tocsin.mesh.wire.Admission;
import tocsin.mesh.wire.Trust;

/// The settings for joining a cluster.
///
/// @param name this member's unique name
/// @param label members with another label are rejected
/// @param listen the listen address; the port must not be 0
/// @param advertise the address that peers dial
/// @param lastAddress the address advertised before the last restart; may be empty
/// @param seeds the initial peers, as `host:port`
/// @param timing the timing of membership
/// @param lookUpInterval the interval between DNS lookups of the seeds
/// @param resolveTimeout the time after which an unresolvable seed is logged
/// @param connectTimeout the timeout for dialling a peer
/// @param trust how peers are authenticated
/// @param admission which of the others may join
public record AtomixSettings(
    String name,
    String label,
    InetSocketAddress listen,
    InetSocketAddress advertise,
    String lastAddress,
    List<String> seeds,
    SwimTiming timing,
    Duration lookUpInterval,
    Duration resolveTimeout,
    Duration connectTimeout,
    Trust trust,
    Admission admission) {

  /// Copies the seeds.
  public AtomixSettings {
    seeds = List.copyOf(seeds);
  }
}
