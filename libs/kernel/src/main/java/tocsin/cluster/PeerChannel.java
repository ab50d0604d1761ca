package tocsin.cluster;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Requests and responses between the members that support one optional feature. A channel does not
/// share a connection with membership or replicated maps, so it cannot delay them. Thread-safe.
public interface PeerChannel {
  /// The names of the live peers that support the feature, whether or not they are reachable now.
  Set<String> peers();

  /// Sends a request. The future fails if the peer is unreachable, fails or does not respond in
  /// time.
  CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout);

  /// Sets the handler for requests from peers. It runs on a network thread and must not block.
  void serve(Function<byte[], CompletableFuture<byte[]>> handler);
}
