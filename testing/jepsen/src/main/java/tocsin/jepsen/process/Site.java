package tocsin.jepsen.process;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The environment of a run: the members' hosts, an address that faults do not affect, and a way to
/// start processes.
public record Site(List<Host> hosts, String outside, Starter starter) {
  /// Copies the hosts.
  public Site {
    hosts = List.copyOf(hosts);
  }

  /// Makes the process of a member, not yet started.
  @FunctionalInterface
  public interface Starter {
    /// Creates a process for a command line.
    Running make(Product.Place place, Path log, List<String> line, Map<String, String> env);
  }

  /// Plain processes on these hosts.
  public static Site of(List<Host> hosts, String outside) {
    return new Site(
        hosts,
        outside,
        (place, log, line, env) -> new Daemon(place.name(), log, place.host().command(line), env));
  }

  /// Plain processes on loopback, where the network cannot be broken.
  public static Site loopback(int members) {
    return of(Collections.nCopies(members, Host.LOOPBACK), "127.0.0.1");
  }
}
