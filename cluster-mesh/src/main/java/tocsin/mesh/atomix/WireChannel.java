package tocsin.mesh.atomix;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.cluster.PeerChannel;
import tocsin.mesh.Links;
import tocsin.mesh.wire.Lane;

/// A [PeerChannel] on one lane of the mesh's transport.
final class WireChannel implements PeerChannel {
  private final AtomixLinks links;
  private final WireMessaging wire;
  private final String capability;
  private final Lane lane;
  private final String subject;

  /// The result of the last negotiation, which outlasts a broken connection.
  private final Set<String> capable = ConcurrentHashMap.newKeySet();

  WireChannel(AtomixLinks links, WireMessaging wire, String capability, Lane lane) {
    this.links = links;
    this.wire = wire;
    this.capability = capability;
    this.lane = lane;
    this.subject = "tocsin-" + capability + "-" + lane.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public Set<String> peers() {
    List<String> live = links.peers().stream().map(Links.Peer::name).toList();
    capable.retainAll(live);
    for (String peer : live) {
      if (wire.supports(peer, capability)) {
        capable.add(peer);
      } else if (wire.isConnected(peer)) {
        capable.remove(peer);
      }
    }
    return Set.copyOf(capable);
  }

  @Override
  public CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout) {
    if (links.leadsElsewhere(peer)) {
      return CompletableFuture.failedFuture(
          new IOException("another member answers at the address of " + peer));
    }
    for (Links.Peer live : links.peers()) {
      if (live.name().equals(peer)) {
        return wire.request(AtomixLinks.dialledAt(live), lane, subject, content, timeout)
            .whenComplete((_, failure) -> reconnectAfterTimeout(live, failure));
      }
    }
    return CompletableFuture.failedFuture(new IOException(peer + " is not a live member"));
  }

  /// After a partition, TCP can take minutes to retransmit on the old connection.
  private void reconnectAfterTimeout(Links.Peer peer, @Nullable Throwable failure) {
    if (failure != null && failure.getCause() instanceof TimeoutException) {
      wire.renew(AtomixLinks.dialledAt(peer), lane);
    }
  }

  @Override
  public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {
    wire.dispatcher().handle(subject, (_, content) -> handler.apply(content));
  }
}
