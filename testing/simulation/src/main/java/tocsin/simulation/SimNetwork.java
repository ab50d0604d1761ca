package tocsin.simulation;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.PeerChannel;
import tocsin.loop.EventLoop;
import tocsin.mesh.Links;
import tocsin.notify.Receiver;
import tocsin.testkit.SimLoop;

/// A network that delays, reorders, duplicates and drops messages, and reports membership changes
/// late.
final class SimNetwork {
  /// How long members take to notice one that has crashed, started or become reachable.
  static final Duration NOTICE_AFTER = Duration.ofSeconds(2);

  /// How long they take to drop one that is paused or cut off.
  static final Duration SILENCE_TIMEOUT = ClusterTiming.DEFAULT.silenceTimeout();

  private final SimLoop loop;
  private final RandomGenerator random;
  private final Map<String, Port> ports = new TreeMap<>();

  /// The start of each cut, by direction.
  private final Map<String, Instant> cuts = new HashMap<>();

  private final Map<Set<String>, Instant> stalls = new HashMap<>();
  private boolean noticing;
  private Duration spread = Duration.ZERO;
  private final Set<String> suspected = new HashSet<>();
  private long bytes;
  private double loss;
  private Duration slowest = Duration.ofMillis(40);

  SimNetwork(SimLoop loop, RandomGenerator random) {
    this.loop = loop;
    this.random = random;
  }

  long bytes() {
    return bytes;
  }

  void loss(double share) {
    loss = share;
  }

  void slowest(Duration delay) {
    slowest = delay;
  }

  /// Reports membership changes to each member at a different time, within this span.
  void noticeUnevenly(Duration within) {
    spread = within;
  }

  /// Lets peers drop a member that does not respond, as failure detection would. Its messages are
  /// not lost.
  void unresponsive(String name, Duration span) {
    if (span.compareTo(SILENCE_TIMEOUT) > 0) {
      loop.after(
          SILENCE_TIMEOUT,
          () -> {
            suspected.add(name);
            noticeNow();
          });
      loop.after(
          span.plus(slowest),
          () -> {
            suspected.remove(name);
            noticeNow();
          });
    }
  }

  /// Cuts one direction.
  void cut(String from, String to) {
    cuts.putIfAbsent(from + ">" + to, loop.now());
    loop.after(SILENCE_TIMEOUT, this::noticeNow);
  }

  /// Holds back the messages between two members, who still see each other as live.
  void stall(String one, String other, Duration span) {
    stalls.put(Set.of(one, other), loop.now().plus(span));
  }

  private Duration stalledFor(String from, String to) {
    Instant until = stalls.isEmpty() ? null : stalls.get(Set.of(from, to));
    return until == null || until.isBefore(loop.now())
        ? Duration.ZERO
        : Duration.between(loop.now(), until);
  }

  void healAll() {
    cuts.clear();
    noticeLater();
  }

  private boolean isCut(String from, String to) {
    return !cuts.isEmpty() && cuts.containsKey(from + ">" + to);
  }

  private boolean hasTimedOut(String from, String to) {
    Instant since = cuts.get(from + ">" + to);
    return since != null && !since.plus(SILENCE_TIMEOUT).isAfter(loop.now());
  }

  private void noticeLater() {
    if (!noticing) {
      noticing = true;
      loop.after(
          NOTICE_AFTER,
          () -> {
            noticing = false;
            noticeNow();
          });
    }
  }

  private void noticeNow() {
    List.copyOf(ports.values()).forEach(this::notice);
  }

  private void notice(Port port) {
    if (spread.isPositive()) {
      loop.after(Duration.ofMillis(random.nextLong(spread.toMillis())), port::notice);
    } else {
      port.notice();
    }
  }

  /// Connects a member, replacing any earlier one of that name.
  Port plug(String name, EventLoop owner) {
    var port = new Port(name, owner);
    ports.put(name, port);
    noticeLater();
    return port;
  }

  void unplug(String name) {
    Port port = ports.remove(name);
    if (port != null) {
      port.dead = true;
    }
    noticeLater();
  }

  final class Port implements Links {
    private final String name;
    private final EventLoop owner;
    private final List<Runnable> watchers = new ArrayList<>();
    private List<Peer> sorted = List.of();
    private Set<String> names = Set.of();
    private final Map<String, Channel> channels = new HashMap<>();
    private Receiver receiver = (from, frame) -> {};
    private Optional<SimMembership> membership = Optional.empty();
    private boolean dead;

    private Port(String name, EventLoop owner) {
      this.name = name;
      this.owner = owner;
    }

    /// Takes this member's peers from the shipped failure detection, which runs on `thread`.
    void detectFailures(List<String> seeds, EventLoop thread, Random choice) {
      var started = new SimMembership(name, thread, choice, this::gossip, this::see);
      membership = Optional.of(started);
      started.start(seeds);
    }

    /// Announces this member's departure, and blocks until the message has left.
    void leave() {
      membership.orElseThrow().leave();
      var sent = new CompletableFuture<Boolean>();
      owner.after(slowest, () -> sent.complete(true));
      sent.join();
    }

    private void gossip(String to, byte[] packet) {
      if (ports.containsKey(to) || isCut(name, to)) {
        transmit(to, target -> target.membership.orElseThrow().received(packet));
      } else {
        membership.orElseThrow().refusedBy(to);
      }
    }

    /// Whether a peer's process is there to accept a connection.
    @Override
    public boolean isConnecting() {
      return ports.keySet().stream()
          .anyMatch(other -> !other.equals(name) && !isCut(name, other) && !isCut(other, name));
    }

    private void notice() {
      if (membership.isEmpty()) {
        see(ports.keySet().stream().filter(this::appearsLive).toList());
      }
    }

    private boolean appearsLive(String other) {
      if (other.equals(name) || suspected.contains(other)) {
        return false;
      }
      return names.contains(other)
          ? !hasTimedOut(other, name) && !hasTimedOut(name, other)
          : !isCut(other, name) && !isCut(name, other);
    }

    private void see(List<String> live) {
      if (!names.equals(Set.copyOf(live))) {
        names = new TreeSet<>(live);
        sorted = names.stream().map(other -> new Peer(other, other + ":9094")).toList();
        watchers.forEach(Runnable::run);
      }
    }

    @Override
    public String self() {
      return name;
    }

    @Override
    public List<Peer> peers() {
      return sorted;
    }

    @Override
    public void watch(Runnable listener) {
      watchers.add(listener);
    }

    @Override
    public void receive(Receiver newReceiver) {
      receiver = newReceiver;
    }

    @Override
    public void send(String to, byte[] frame) {
      bytes += frame.length;
      int copies = random.nextInt(50) == 0 ? 2 : 1;
      for (int i = 0; i < copies; i++) {
        transmit(to, target -> target.receiver.received(name, frame.clone()));
      }
    }

    private void transmit(String to, Consumer<Port> arrival) {
      if (!dead && random.nextDouble() >= loss) {
        long nanos = 1 + random.nextLong(slowest.toNanos());
        loop.after(stalledFor(name, to).plusNanos(nanos), () -> deliver(to, arrival));
      }
    }

    private void deliver(String to, Consumer<Port> arrival) {
      Port target = ports.get(to);
      if (target != null && !dead && !isCut(name, to)) {
        target.owner.execute(() -> arrival.accept(target));
      }
    }

    /// Carries requests and responses to the channels of the same name.
    PeerChannel channel(String subject) {
      return channels.computeIfAbsent(subject, Channel::new);
    }

    private final class Channel implements PeerChannel {
      private final String subject;
      private Function<byte[], CompletableFuture<byte[]>> handler = _ -> new CompletableFuture<>();

      Channel(String subject) {
        this.subject = subject;
      }

      @Override
      public Set<String> peers() {
        return names;
      }

      @Override
      public CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout) {
        var response = new CompletableFuture<byte[]>();
        EventLoop.Timer timer =
            owner.after(timeout, () -> response.completeExceptionally(new IOException("timeout")));
        transmit(
            peer,
            target -> {
              var _ =
                  target
                      .channels
                      .computeIfAbsent(subject, _ -> target.new Channel(subject))
                      .handler
                      .apply(content)
                      .thenAccept(bytes ->
                          target.transmit(
                              name,
                              _ -> {
                                if (!dead) {
                                  timer.cancel();
                                  response.complete(bytes);
                                }
                              }));
            });
        return response;
      }

      @Override
      public void serve(Function<byte[], CompletableFuture<byte[]>> newHandler) {
        handler = newHandler;
      }
    }
  }
}
