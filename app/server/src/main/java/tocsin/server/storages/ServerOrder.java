package tocsin.server.storages;

import java.io.IOException;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import tocsin.storage.remote.Transport;

/// Moves a server that does not respond to the end of a target's list. A message cannot wait for
/// the timeout of a dead server, so it would never get its trend from the next one. Thread-safe.
final class ServerOrder {
  private final Forwarding.Target target;
  private final AtomicReference<List<URI>> servers;

  ServerOrder(Forwarding.Target target) {
    this.target = target;
    servers = new AtomicReference<>(target.servers());
  }

  /// The target with its servers in their present order.
  Optional<Forwarding.Target> current() {
    return Optional.of(
        new Forwarding.Target(
            servers.get(), target.timeout(), this::ask, target.multiTenant(), target.syntax()));
  }

  private Transport.Answer ask(String method, URI url, Map<String, String> headers, byte[] body)
      throws IOException {
    try {
      return target.transport().ask(method, url, headers, body);
    } catch (IOException e) {
      Comparator<URI> failedLast =
          Comparator.comparing(
              server -> Objects.equals(server.getRawAuthority(), url.getRawAuthority()));
      servers.updateAndGet(all -> all.stream().sorted(failedLast).toList());
      throw e;
    }
  }
}
