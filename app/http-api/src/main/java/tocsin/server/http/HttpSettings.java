package tocsin.server.http;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import tocsin.memory.MemoryBudget;

/// The settings of the HTTP server.
///
/// @param listen the addresses; port 0 picks a free port
/// @param prefix the route prefix: empty, or `/x/y`
/// @param getConcurrency the limit on concurrent GET requests
/// @param timeout the request timeout; zero for none
/// @param memory the budget for headers, bodies and listings
public record HttpSettings(
    List<InetSocketAddress> listen,
    String prefix,
    int getConcurrency,
    Duration timeout,
    MemoryBudget memory,
    OtherSites otherSites) {
  /// Settings without a memory budget.
  public HttpSettings(
      List<InetSocketAddress> listen, String prefix, int getConcurrency, Duration timeout) {
    this(
        listen,
        prefix,
        getConcurrency,
        timeout,
        MemoryBudget.unlimited(),
        new OtherSites(List.of(), new OwnNames(List::of), InstantSource.system()));
  }

  /// Copies the addresses.
  public HttpSettings {
    listen = List.copyOf(listen);
  }

  /// Normalizes a prefix to `/x/y`, or the empty string.
  public static String normalizedPrefix(String path) {
    String inner = path.replaceAll("^/+", "").replaceAll("/+$", "");
    return inner.isEmpty() ? "" : "/" + inner;
  }

  /// The limit for a flag value. The default is the number of processors, but at least 8.
  public static int getConcurrency(int flag) {
    return flag > 0 ? flag : Math.max(Runtime.getRuntime().availableProcessors(), 8);
  }

  /// Returns a copy with a memory budget.
  public HttpSettings withMemory(MemoryBudget budget) {
    return new HttpSettings(listen, prefix, getConcurrency, timeout, budget, otherSites);
  }

  /// Returns a copy that admits these sites.
  public HttpSettings allowing(OtherSites sites) {
    return new HttpSettings(listen, prefix, getConcurrency, timeout, memory, sites);
  }
}
