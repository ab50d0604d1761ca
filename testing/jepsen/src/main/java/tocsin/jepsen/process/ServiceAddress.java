package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// One address for several local ports. Like a Kubernetes Service, it picks a target for each
/// connection, and reads none of its requests. The targets take turns, in their order.
public final class ServiceAddress implements AutoCloseable {
  private final ServerSocket listener;
  private final List<Integer> targets;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isCut;

  public ServiceAddress(List<Integer> targets) {
    this.targets = List.copyOf(targets);
    try {
      listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.startVirtualThread(this::accept);
  }

  public String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  /// Closes every connection, and each new one, or lets them pass again.
  public void cut(boolean now) {
    isCut = now;
    if (now) {
      open.forEach(this::hangUp);
    }
  }

  private void accept() {
    try {
      for (int turn = 0; ; turn++) {
        Socket client = listener.accept();
        int port = targets.get(turn % targets.size());
        Thread.startVirtualThread(() -> forward(client, port));
      }
    } catch (IOException _) {
      cut(true);
    }
  }

  private void forward(Socket client, int port) {
    open.add(client);
    try (var target = new Socket(InetAddress.getLoopbackAddress(), port)) {
      if (!isCut) {
        Thread.startVirtualThread(() -> copy(client, target));
        copy(target, client);
      }
    } catch (IOException _) {
      // The target refuses connections, so the client loses its own.
    } finally {
      hangUp(client);
    }
  }

  private void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // One side has gone, and the other follows.
    } finally {
      hangUp(to);
    }
  }

  private void hangUp(Socket socket) {
    open.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
