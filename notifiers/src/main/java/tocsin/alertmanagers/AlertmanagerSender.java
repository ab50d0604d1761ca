package tocsin.alertmanagers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Posts batches to one Alertmanager, through a peer if this member cannot reach it. Thread-safe.
final class AlertmanagerSender {
  /// For this long, a peer that has succeeded is tried first. Each batch would otherwise wait for
  /// the timeout of a lost route.
  private static final Duration DETOUR_KEPT = Duration.ofMinutes(1);

  /// Every member would get this status for the same alerts.
  private static final int INVALID_ALERTS = 400;

  private static final double NANOS = 1e9;

  private final AlertmanagerQueue.Address address;
  private final AlertmanagerQueue.Dependencies dependencies;
  private volatile Optional<Detour> detour = Optional.empty();

  /// The result for one batch.
  ///
  /// @param failure why this member's own request failed; empty if it made none, or it succeeded
  record Outcome(String failure, boolean delivered, double seconds) {}

  private record Detour(String peer, long sinceNanos) {}

  private record Failure(String text, boolean isWorthRelaying) {}

  AlertmanagerSender(
      AlertmanagerQueue.Address address, AlertmanagerQueue.Dependencies dependencies) {
    this.address = address;
    this.dependencies = dependencies;
  }

  /// It may block for one request.
  CompletableFuture<Outcome> send(PeerRelay.Post post) {
    long start = nanos();
    Optional<Detour> kept =
        detour.filter(each -> start - each.sinceNanos() < DETOUR_KEPT.toNanos());
    if (kept.isEmpty()) {
      return sendOrRelay(post, start);
    }
    return relay(post, List.of(kept.get().peer()))
        .thenComposeAsync(
            peer ->
                peer.isPresent()
                    ? CompletableFuture.completedFuture(outcome("", true, start))
                    : sendOrRelay(post, start),
            dependencies.io());
  }

  /// Completes with whether the Alertmanager has accepted the batch from this member.
  CompletableFuture<Boolean> sendDirectly(PeerRelay.Post post) {
    return CompletableFuture.supplyAsync(() -> attempt(post).isEmpty(), dependencies.io());
  }

  private CompletableFuture<Outcome> sendOrRelay(PeerRelay.Post post, long start) {
    Optional<Failure> failure = attempt(post);
    List<String> peers =
        failure.filter(Failure::isWorthRelaying).isPresent()
            ? dependencies.relay().get().peers()
            : List.of();
    return relay(post, peers)
        .thenApply(peer -> {
          detour = peer.map(name -> new Detour(name, nanos()));
          return outcome(
              failure.map(Failure::text).orElse(""), failure.isEmpty() || peer.isPresent(), start);
        });
  }

  private CompletableFuture<Optional<String>> relay(PeerRelay.Post post, List<String> peers) {
    return dependencies.relay().get().send(post, peers, address.timeout());
  }

  private Optional<Failure> attempt(PeerRelay.Post post) {
    AlertPost client = address.post();
    try {
      int status =
          post.tenant().isPresent()
              ? client.sendFor(post.tenant().get(), address.url(), post.body(), address.timeout())
              : client.send(address.url(), post.body(), address.timeout());
      return status / 100 == 2
          ? Optional.empty()
          : Optional.of(new Failure("bad response status " + status, status != INVALID_ALERTS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.of(new Failure("interrupted", false));
    } catch (IOException | RuntimeException e) {
      return Optional.of(new Failure(String.valueOf(e), true));
    }
  }

  private Outcome outcome(String failure, boolean delivered, long start) {
    return new Outcome(failure, delivered, (nanos() - start) / NANOS);
  }

  private long nanos() {
    return dependencies.loop().monotonicNanos();
  }
}
