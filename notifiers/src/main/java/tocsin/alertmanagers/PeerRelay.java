package tocsin.alertmanagers;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Scope;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// Lets a peer post a batch that this member could not. The alerts of a short incident are sent
/// only once, so handing the rule groups over would come too late for them. Thread-safe.
final class PeerRelay {
  /// For a member without peers.
  static final PeerRelay NONE = new PeerRelay(Optional.empty());

  private static final int VERSION = 1;

  /// What a peer gets beyond the timeout of its own post.
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private final Optional<PeerChannel> channel;

  /// A post to one Alertmanager.
  ///
  /// @param target its URL without credentials. A peer uses its own, and posts only to an
  ///   Alertmanager that it has discovered itself
  record Post(String target, Optional<Scope> tenant, byte[] body) {
    private byte[] encode() {
      return new FieldWriter(VERSION)
          .text(target)
          .text(tenant.map(Scope::label).orElse(""))
          .text(tenant.flatMap(Scope::onlyValue).orElse(""))
          .block(body)
          .bytes();
    }

    private static Post decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      String target = in.text();
      String label = in.text();
      String team = in.text();
      byte[] body = in.block();
      in.end();
      return new Post(
          target, label.isEmpty() ? Optional.empty() : Optional.of(Scope.of(label, team)), body);
    }
  }

  private PeerRelay(Optional<PeerChannel> channel) {
    this.channel = channel;
  }

  /// @param post makes a peer's post, and completes with whether it was accepted
  static PeerRelay over(PeerChannel channel, Function<Post, CompletableFuture<Boolean>> post) {
    channel.serve(request ->
        CompletableFuture.completedFuture(request)
            .thenApply(Post::decode)
            .thenCompose(post)
            .thenApply(accepted -> new FieldWriter(VERSION).flag(accepted).bytes()));
    return new PeerRelay(Optional.of(channel));
  }

  /// The live peers that relay, by name.
  List<String> peers() {
    return channel.stream().flatMap(each -> each.peers().stream()).sorted().toList();
  }

  /// Asks peers in turn, and completes with the one whose post was accepted, if any.
  CompletableFuture<Optional<String>> send(Post post, List<String> peers, Duration timeout) {
    if (peers.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return channel
        .orElseThrow()
        .request(peers.getFirst(), post.encode(), timeout.plus(MARGIN))
        .thenApply(reply -> new FieldReader(reply, VERSION).flag())
        .exceptionally(_ -> false)
        .thenCompose(accepted ->
            accepted
                ? CompletableFuture.completedFuture(Optional.of(peers.getFirst()))
                : send(post, peers.subList(1, peers.size()), timeout));
  }
}
