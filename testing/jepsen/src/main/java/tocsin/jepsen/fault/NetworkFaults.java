package tocsin.jepsen.fault;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Injects network faults with routes, iptables and packet queues inside the members' namespaces.
/// Except for the bandwidth limit, they affect only traffic between members.
public final class NetworkFaults {
  private static final String QUEUE = "7";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final List<Daemon> delayers = new ArrayList<>();

  public NetworkFaults(Cluster cluster) {
    this.cluster = cluster;
  }

  /// Partitions the two sides from each other.
  public void cut(List<Member> left, List<Member> right) {
    for (Member here : left) {
      for (Member there : right) {
        silence(here, there);
        silence(there, here);
      }
    }
  }

  /// Nothing that the others send reaches the victim.
  void deafen(Member victim) {
    others(victim).forEach(other -> silence(other, victim));
  }

  private List<Member> others(Member one) {
    return cluster.members().stream().filter(member -> !member.equals(one)).toList();
  }

  /// Nothing that one member sends reaches another.
  private static void silence(Member from, Member to) {
    inside(from, "ip", "route", "add", "blackhole", to.place().host().address() + "/32");
  }

  void narrow(Member victim) {
    inside(
        victim, "tc qdisc add dev eth0 root tbf rate 64kbit burst 4000 latency 2s".split(" ", -1));
  }

  void lose(String probability) {
    for (Member at : cluster.members()) {
      for (Member from : others(at)) {
        required(
            at,
            ("iptables -I INPUT -s "
                    + from.place().host().address()
                    + " -m statistic --mode random --probability "
                    + probability
                    + " -j DROP")
                .split(" ", -1));
      }
    }
  }

  /// Queues the packets between members, for a process that releases them later.
  void delay(Duration by, Duration jitter, long seed) {
    for (Member at : cluster.members()) {
      Daemon delayer = delayer(at, by, jitter, seed);
      delayer.start();
      delayers.add(delayer);
    }
    delayers.forEach(each ->
        Waiting.until(each.name() + " is ready", TIMEOUT, () -> each.output().endsWith("ready\n")));
    for (Member at : cluster.members()) {
      for (Member to : others(at)) {
        required(
            at,
            ("iptables -I OUTPUT -d "
                    + to.place().host().address()
                    + " -j NFQUEUE --queue-bypass --queue-num "
                    + QUEUE)
                .split(" ", -1));
      }
    }
  }

  private static Daemon delayer(Member at, Duration by, Duration jitter, long seed) {
    var line =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx64m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            "tocsin.jepsen.delay.Delayer",
            QUEUE,
            Long.toString(by.toMillis()),
            Long.toString(jitter.toMillis()),
            Long.toString(seed));
    return new Daemon(
        "delayer of " + at.name(),
        at.folder().resolveSibling(at.name() + ".delay.log"),
        at.place().host().command(line));
  }

  /// Removes all faults. Fails if a delaying process exited early, because its fault was then not
  /// injected.
  public void heal() {
    for (Member member : cluster.members()) {
      inside(member, "ip", "route", "flush", "type", "blackhole");
      inside(member, "tc", "qdisc", "del", "dev", "eth0", "root");
      if (Commands.find("iptables").isPresent()) {
        inside(member, "iptables", "-F", "INPUT");
        inside(member, "iptables", "-F", "OUTPUT");
      }
    }
    List<String> gone =
        delayers.stream().filter(each -> !each.isAlive()).map(Daemon::tail).toList();
    delayers.forEach(Daemon::killHard);
    delayers.clear();
    if (!gone.isEmpty()) {
      throw new AssertionError("packets were not delayed: " + gone);
    }
  }

  private static void inside(Member member, String... line) {
    if (member.place().host().isApart()) {
      Commands.run(member.place().host().command(List.of(line)));
    }
  }

  private static void required(Member member, String... line) {
    Commands.run(member.place().host().command(List.of(line))).required();
  }
}
