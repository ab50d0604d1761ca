package tocsin.mesh.atomix;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import tocsin.net.FreePort;

/// Forwards connections to a local port, until it is made to discard their bytes. Like a partition,
/// that closes no connection.
final class DroppingRelay implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final int target = FreePort.find();
  private volatile boolean dropping;

  DroppingRelay() throws IOException {
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  int target() {
    return target;
  }

  void drop() {
    dropping = true;
  }

  private void accept() {
    try {
      while (true) {
        Socket near = listener.accept();
        Thread.startVirtualThread(() -> forward(near));
      }
    } catch (IOException _) {
      // The relay is closed.
    }
  }

  private void forward(Socket near) {
    try (near;
        var far = new Socket(InetAddress.getLoopbackAddress(), target)) {
      Thread.startVirtualThread(() -> copy(far, near));
      copy(near, far);
    } catch (IOException _) {
      // The target does not listen yet, and its peer will connect again.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[1 << 16];
    try (to) {
      for (int size; (size = from.getInputStream().read(buffer)) >= 0; ) {
        if (!dropping) {
          to.getOutputStream().write(buffer, 0, size);
        }
      }
    } catch (IOException _) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
