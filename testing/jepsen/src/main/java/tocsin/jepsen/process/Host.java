package tocsin.jepsen.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Where a process runs: on loopback, or in a network namespace.
///
/// @param prefix prepended to command lines; empty on loopback
/// @param names its own hosts file, if it has one
public record Host(String address, List<String> prefix, Optional<Path> names) {
  /// This machine, over loopback.
  public static final Host LOOPBACK = new Host("127.0.0.1", List.of(), Optional.empty());

  /// Copies the prefix.
  public Host {
    prefix = List.copyOf(prefix);
  }

  /// Prefixes a command line. `ip netns exec` replaces itself, so the process id is the command's.
  public List<String> command(List<String> line) {
    var whole = new ArrayList<>(prefix);
    whole.addAll(line);
    return whole;
  }

  /// Whether it has its own network, which allows network faults.
  public boolean isApart() {
    return !prefix.isEmpty();
  }
}
