package tocsin.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/// Finds a TCP port for a listener that needs the number before it binds.
///
/// Ports come from below the ephemeral ranges (32768 on Linux, 49152 in RFC 6335), so that no
/// outgoing connection takes one in the meantime.
public final class FreePort {
  private static final int FIRST = 10_000;
  private static final int COUNT = 32_768 - FIRST;

  /// The distance between the first ports of consecutive process ids.
  private static final long STRIDE = 997;

  /// Cycles through the range, so that a process does not get a port twice. The start depends on
  /// the process id, to avoid other processes.
  private static final AtomicInteger NEXT =
      new AtomicInteger((int) (ProcessHandle.current().pid() * STRIDE % COUNT));

  private FreePort() {}

  /// Returns a port that is free on all local addresses.
  ///
  /// @throws UncheckedIOException if there is none
  public static int find() {
    for (int tries = 0; tries < COUNT; tries++) {
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
      if (isFree(port)) {
        return port;
      }
    }
    throw new UncheckedIOException(
        new BindException("no port from %d to %d is free".formatted(FIRST, FIRST + COUNT - 1)));
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
