package tocsin.jepsen.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import tocsin.jepsen.fault.NetworkFaults;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.storage.block.BlockFolders;

/// Injects and heals the faults of the oracle workload.
record SampleFaults(
    Cluster cluster, LoadBalancer balancer, List<Daemon> replicas, RandomGenerator random) {
  /// Returns the name of the process affected.
  String inject(SampleFault fault) throws IOException {
    Member victim = cluster.anyone(random);
    switch (fault) {
      case KILL -> victim.daemon().killHard();
      case RESTART -> victim.daemon().terminate();
      case PAUSE -> {
        balancer.exclude(Set.of(victim));
        victim.daemon().pause();
      }
      case DISK_WIPE -> {
        victim.daemon().killHard();
        wipe(victim, random.nextBoolean());
        victim.start();
      }
      case UNFED_MEMBER -> balancer.exclude(Set.of(victim));
      case SENDER_LAG -> {
        balancer.exclude(Set.copyOf(cluster.members()));
        return "all senders";
      }
      case SITE_LAG -> {
        balancer.stall(Set.of(Scraper.LAGGING_SITE));
        return Scraper.LAGGING_SITE;
      }
      case CUT_OFF -> {
        balancer.exclude(Set.of(victim));
        isolate(victim);
      }
      case PARTITION -> isolate(victim);
      case DOWNTIME -> {
        cluster.members().forEach(member -> member.daemon().killHard());
        return "all members";
      }
      case REPLICA_FAILOVER -> {
        Daemon elected = electedReplica(victim);
        elected.killHard();
        return elected.name();
      }
    }
    return victim.name();
  }

  /// A pod of the Prometheus Operator returns with its name.
  private static void wipe(Member victim, boolean keepsName) throws IOException {
    Path nameFile = victim.folder().resolve("member-name");
    String name = Files.readAllLines(nameFile).getFirst();
    BlockFolders.remove(victim.folder());
    if (keepsName) {
      Files.createDirectories(victim.folder());
      Files.writeString(nameFile, name);
    }
  }

  private void isolate(Member victim) {
    List<Member> others =
        cluster.members().stream().filter(member -> !member.equals(victim)).toList();
    new NetworkFaults(cluster).cut(List.of(victim), others);
  }

  private Daemon electedReplica(Member member) {
    String metrics = Http.get(member.uri("/metrics")).required().body();
    return replicas.stream()
        .filter(daemon -> metrics.contains("replica=\"" + daemon.name() + "\""))
        .findFirst()
        .orElseThrow();
  }

  void heal() {
    new NetworkFaults(cluster).heal();
    for (Member member : cluster.members()) {
      member.daemon().resume();
      if (!member.daemon().isAlive()) {
        member.start();
      }
    }
    replicas.stream().filter(daemon -> !daemon.isAlive()).forEach(Daemon::start);
    balancer.exclude(Set.of());
    balancer.stall(Set.of());
    cluster.awaitWhole();
  }
}
