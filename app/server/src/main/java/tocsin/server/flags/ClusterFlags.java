package tocsin.server.flags;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// Cluster flags.
final class ClusterFlags {
  @Option(
      names = "--cluster.listen-address",
      paramLabel = "ADDRESS",
      description = "Listen address for peers; empty to disable clustering.")
  String listen = "0.0.0.0:9094";

  @Option(
      names = "--cluster.advertise-address",
      paramLabel = "ADDRESS",
      description =
          "Address that peers connect to (default: the listen address, or the"
              + " private IP from which they are reached).")
  String advertise = "";

  @Option(
      names = "--cluster.peer",
      paramLabel = "ADDRESS",
      description = "Initial peer, as host:port. May be repeated.")
  List<String> peers = new ArrayList<>();

  @Option(
      names = "--cluster.peer-name",
      description = "Name of this member (default: generated and kept in the data directory).")
  String name = "";

  @Option(
      names = "--cluster.label",
      description = "Cluster label. Peers with a different label are rejected.")
  String label = "";

  @Option(
      names = "--cluster.tls-config",
      paramLabel = "FILE",
      description = "TLS configuration for connections between members.")
  String tlsConfig = "";

  @Option(
      names = "--cluster.secret-file",
      paramLabel = "FILE",
      description = "File with a shared secret that authenticates members without certificates.")
  String secretFile = "";

  @Option(
      names = "--cluster.additional-secret-file",
      paramLabel = "FILE",
      description = "File with another accepted secret, for rotation. May be repeated.")
  List<String> additionalSecretFiles = new ArrayList<>();

  @Option(
      names = "--cluster.allow-clear-text",
      negatable = true,
      description = "Do not encrypt connections between members.")
  boolean allowClearText;

  @Option(
      names = "--cluster.allow-insecure-public-advertise-address-discovery",
      negatable = true,
      description = "Advertise a public address when there is no private one.")
  boolean allowPublic;

  @Option(
      names = "--cluster.peer-timeout",
      description = "Wait per preceding peer before sending a notification.")
  Duration peerTimeout = Duration.ofSeconds(15);

  @Option(
      names = "--cluster.peers-resolve-timeout",
      description = "Time after which an unresolvable peer name is logged.")
  Duration resolveTimeout = Duration.ofSeconds(15);

  @Option(
      names = "--cluster.gossip-interval",
      description = "Interval between membership gossip messages.")
  Duration gossipInterval = Duration.ofMillis(200);

  @Option(
      names = "--cluster.pushpull-interval",
      description = "Interval between full membership exchanges.")
  Duration pushPullInterval = Duration.ofMinutes(1);

  @Option(names = "--cluster.tcp-timeout", description = "Timeout for connecting to a peer.")
  Duration tcpTimeout = Duration.ofSeconds(10);

  @Option(names = "--cluster.probe-timeout", description = "Timeout of a failure detection probe.")
  Duration probeTimeout = Duration.ofMillis(500);

  @Option(names = "--cluster.probe-interval", description = "Interval between probes.")
  Duration probeInterval = Duration.ofMillis(500);

  @Option(
      names = "--cluster.settle-timeout",
      description = "Maximum wait for peers' state at start-up.")
  Duration settleTimeout = Duration.ofMinutes(1);

  @Option(
      names = "--cluster.reconnect-interval",
      description = "Interval between attempts to reconnect to lost peers.")
  Duration reconnectInterval = Duration.ofSeconds(1);

  @Option(
      names = "--cluster.reconnect-timeout",
      description = "How long to keep trying to reconnect to a lost peer.")
  Duration reconnectTimeout = Duration.ofHours(6);

  Options.Cluster options() {
    Optional<HostPort> address =
        listen.isEmpty() ? Optional.empty() : Optional.of(HostPort.parse(listen));
    if (address.isPresent()) {
      checkTiming();
      peers.forEach(HostPort::parse);
    }
    return new Options.Cluster(
        address,
        WebFlags.text(advertise).map(HostPort::parse),
        List.copyOf(peers),
        WebFlags.text(name),
        label,
        security(),
        timing());
  }

  List<String> warnings() {
    var warnings = new ArrayList<String>();
    // The Prometheus Operator makes a single pod its own peer.
    String self = System.getenv().getOrDefault("HOSTNAME", "") + ".";
    if (listen.isEmpty() && !peers.stream().allMatch(peer -> peer.startsWith(self))) {
      warnings.add(
          "--cluster.peer has no effect: an empty --cluster.listen-address turns"
              + " clustering off, so each member notifies by itself");
    }
    if (allowClearText && !(tlsConfig.isEmpty() && secretFile.isEmpty())) {
      warnings.add(
          "--cluster.allow-clear-text has no effect: a secret or certificates encrypt the"
              + " connections");
    }
    return warnings;
  }

  private Options.MeshSecurity security() {
    if (!tlsConfig.isEmpty() && !secretFile.isEmpty()) {
      throw new IllegalArgumentException(
          "at most one of --cluster.tls-config and --cluster.secret-file may be given");
    }
    if (secretFile.isEmpty() && !additionalSecretFiles.isEmpty()) {
      throw new IllegalArgumentException(
          "--cluster.additional-secret-file requires --cluster.secret-file");
    }
    return new Options.MeshSecurity(
        ServerFlags.path(tlsConfig),
        Stream.concat(Stream.of(secretFile), additionalSecretFiles.stream())
            .flatMap(file -> ServerFlags.path(file).stream())
            .toList(),
        allowClearText,
        allowPublic);
  }

  private Options.Timing timing() {
    return new Options.Timing(
        peerTimeout,
        resolveTimeout,
        gossipInterval,
        pushPullInterval,
        tcpTimeout,
        probeTimeout,
        probeInterval,
        settleTimeout,
        reconnectInterval,
        reconnectTimeout);
  }

  private void checkTiming() {
    positive("PeerTimeout", peerTimeout);
    positive("PeersResolveTimeout", resolveTimeout);
    positive("GossipInterval", gossipInterval);
    positive("PushPullInterval", pushPullInterval);
    positive("TCPTimeout", tcpTimeout);
    positive("ProbeTimeout", probeTimeout);
    positive("ProbeInterval", probeInterval);
    positive("ReconnectInterval", reconnectInterval);
    positive("PeerReconnectTimeout", reconnectTimeout);
  }

  private static void positive(String name, Duration value) {
    if (!value.isPositive()) {
      throw new IllegalArgumentException(
          "tocsin: Options." + name + " must be positive when clustering is enabled");
    }
  }
}
