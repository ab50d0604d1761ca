package tocsin.alertmanagers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Scope;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// Lets a peer post a batch that this member could not. The alerts of a short incident are sent
/// only once, so handing the rule groups over would come too late for them. It also asks peers
/// which Alertmanagers they have discovered. Thread-safe.
final class PeerRelay {
  /// For a member without peers.
  static final PeerRelay NONE = new PeerRelay(Optional.empty());

  private static final int VERSION = 1;

  /// What a peer gets beyond the timeout of its own post.
  private static final Duration MARGIN = Duration.ofSeconds(2);

  /// The target of a question, whose body names a set. A peer that knows no questions finds no such
  /// Alertmanager, and declines.
  private static final String QUESTION = "";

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
  /// @param discovered gives the targets that this member has found for the set of a name
  static PeerRelay over(
      PeerChannel channel,
      Function<Post, CompletableFuture<Boolean>> post,
      Function<String, CompletableFuture<List<String>>> discovered) {
    channel.serve(request ->
        CompletableFuture.completedFuture(request)
            .thenApply(Post::decode)
            .thenCompose(asked ->
                asked.target().equals(QUESTION)
                    ? discovered.apply(new String(asked.body(), UTF_8)).thenApply(PeerRelay::encode)
                    : post.apply(asked)
                        .thenApply(accepted -> new FieldWriter(VERSION).flag(accepted).bytes())));
    return new PeerRelay(Optional.of(channel));
  }

  private static byte[] encode(List<String> targets) {
    var out = new FieldWriter(VERSION).flag(true).number(targets.size());
    targets.forEach(out::text);
    return out.bytes();
  }

  private static List<URI> decode(byte[] reply) {
    var in = new FieldReader(reply, VERSION);
    return Stream.generate(in::text).limit(in.flag() ? in.count(1) : 0).map(URI::create).toList();
  }

  /// Completes with the targets of a set at all peers that respond.
  CompletableFuture<Set<URI>> discovered(String set) {
    byte[] question = new Post(QUESTION, Optional.empty(), set.getBytes(UTF_8)).encode();
    CompletableFuture<Set<URI>> all = CompletableFuture.completedFuture(Set.of());
    for (String peer : peers()) {
      all =
          all.thenCombine(
              channel
                  .orElseThrow()
                  .request(peer, question, MARGIN)
                  .thenApply(PeerRelay::decode)
                  .exceptionally(_ -> List.of()),
              (some, more) ->
                  Stream.concat(some.stream(), more.stream()).collect(Collectors.toSet()));
    }
    return all;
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
