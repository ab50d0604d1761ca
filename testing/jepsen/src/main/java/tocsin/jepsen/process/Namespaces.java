package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/// Network namespaces on one bridge: a host each, with an address of its own, on this machine.
/// Everything is named by this process's id and a letter, and removed at the end. Needs root and
/// `ip`.
public final class Namespaces implements AutoCloseable {
  private static final Path CONFIGURATION = Path.of("/etc/netns");
  private static final AtomicInteger CREATED = new AtomicInteger();

  private final int instance = CREATED.getAndIncrement() % 26;
  private final String tag = "tj" + ProcessHandle.current().pid() + (char) ('a' + instance);
  private final String net = freeSubnet(ProcessHandle.current().pid() + 37L * instance);
  private final List<Host> hosts = new ArrayList<>();

  /// Makes this many hosts.
  public Namespaces(int count) {
    ip("link", "add", tag, "type", "bridge");
    ip("addr", "add", net + ".1/24", "dev", tag);
    ip("link", "set", tag, "up");
    // Docker sets FORWARD to DROP, and bridged packets pass it where br_netfilter is on.
    forward("-I");
    for (int i = 1; i <= count; i++) {
      add(i);
    }
  }

  /// Runs that start together begin their search at different subnets.
  private static String freeSubnet(long first) {
    String used = Commands.run(List.of("ip", "-o", "-4", "addr")).required();
    return LongStream.range(first, first + 200)
        .mapToObj(number -> "10.232." + (16 + number % 200))
        .filter(subnet -> !used.contains(subnet + "."))
        .findFirst()
        .orElseThrow();
  }

  private void forward(String how) {
    if (Commands.find("iptables").isPresent()) {
      Commands.run(List.of("iptables", how, "FORWARD", "-i", tag, "-o", tag, "-j", "ACCEPT"));
    }
  }

  private void add(int number) {
    String name = tag + "-" + number;
    String outside = "v" + name;
    ip("netns", "add", name);
    ip("link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", name);
    ip("link", "set", outside, "master", tag, "up");
    ip("-n", name, "addr", "add", address(number) + "/24", "dev", "eth0");
    ip("-n", name, "link", "set", "eth0", "up");
    ip("-n", name, "link", "set", "lo", "up");
    hosts.add(
        new Host(address(number), List.of("ip", "netns", "exec", name), Optional.of(names(name))));
  }

  /// `ip netns exec` mounts the files of this directory over those in `/etc`.
  private static Path names(String name) {
    try {
      Path folder = Files.createDirectories(CONFIGURATION.resolve(name));
      return Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void forget(String name) {
    try {
      Path folder = CONFIGURATION.resolve(name);
      Files.deleteIfExists(folder.resolve("hosts"));
      Files.deleteIfExists(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String address(int number) {
    return net + "." + (10 + number);
  }

  private static void ip(String... words) {
    var line = new ArrayList<>(List.of("ip"));
    line.addAll(List.of(words));
    Commands.run(line).required();
  }

  /// The reason why namespaces are unavailable, if they are.
  public static Optional<String> impossible() {
    for (String program : List.of("ip", "iptables")) {
      if (Commands.find(program).isEmpty()) {
        return Optional.of(program + " is not installed");
      }
    }
    String probe = "tjp" + ProcessHandle.current().pid();
    if (Commands.run(List.of("ip", "netns", "add", probe)).status() != 0) {
      return Optional.of("network namespaces need root");
    }
    Commands.run(List.of("ip", "netns", "del", probe));
    return Optional.empty();
  }

  /// The hosts, and the bridge address on which receivers listen.
  public Site site() {
    return Site.of(hosts, net + ".1");
  }

  @Override
  public void close() {
    for (int i = 1; i <= hosts.size(); i++) {
      // Deleting a namespace does not remove the host's end of its link at once.
      Commands.run(List.of("ip", "link", "del", "v" + tag + "-" + i));
      Commands.run(List.of("ip", "netns", "del", tag + "-" + i));
      forget(tag + "-" + i);
    }
    Commands.run(List.of("ip", "link", "del", tag));
    forward("-D");
  }
}
