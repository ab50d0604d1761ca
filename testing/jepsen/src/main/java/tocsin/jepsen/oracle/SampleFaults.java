package tocsin.jepsen.oracle;

import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.storage.block.BlockFolders;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Injects and heals the faults of the oracle workload.
record SampleFaults(
        Cluster cluster,
        List<LoadBalancer> balancers,
        List<Scraper> replicas,
        RandomGenerator random) {
    private static final Duration LAG = Duration.ofSeconds(15);

    /// Returns the name of the process affected.
    String inject(SampleFault fault) throws IOException {
        Member victim = cluster.anyone(random);
        switch (fault) {
            case KILL -> victim.daemon().killHard();
            case RESTART -> victim.daemon().terminate();
            case PAUSE -> {
                exclude(Set.of(victim));
                victim.daemon().pause();
            }
            case DISK_WIPE -> {
                victim.daemon().killHard();
                BlockFolders.remove(victim.folder());
                victim.start();
            }
            case UNFED_MEMBER -> exclude(Set.of(victim));
            case SENDER_LAG -> {
                balancers.forEach(balancer -> balancer.delayBy(LAG));
                return "both replicas";
            }
            case REPLICA_FAILOVER -> {
                Daemon elected = electedReplica(victim);
                elected.killHard();
                return elected.name();
            }
        }
        return victim.name();
    }

    private void exclude(Set<Member> members) {
        balancers.forEach(balancer -> balancer.exclude(members));
    }

    private Daemon electedReplica(Member member) {
        String metrics = Http.get(member.uri("/metrics")).required().body();
        return replicas.stream()
                .map(Scraper::daemon)
                .filter(daemon -> metrics.contains("replica=\"" + daemon.name() + "\""))
                .findFirst()
                .orElseThrow();
    }

    void heal() {
        for (Member member : cluster.members()) {
            member.daemon().resume();
            if (!member.daemon().isAlive()) {
                member.start();
            }
        }
        replicas.stream()
                .map(Scraper::daemon)
                .filter(daemon -> !daemon.isAlive())
                .forEach(Daemon::start);
        exclude(Set.of());
        balancers.forEach(balancer -> balancer.delayBy(Duration.ZERO));
        cluster.awaitWhole();
    }
}
