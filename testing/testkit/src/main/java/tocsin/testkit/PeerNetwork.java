package tocsin.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.MemoryMap;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.replica.Versioned;
import tocsin.replica.WriteResult;

/// A fake cluster in virtual time, for tests of code that uses replicated maps. Writes reach live
/// members after a fixed delay and survive crashes. A returning member is brought up to date.
public final class PeerNetwork {
  /// As in the mesh, an unconfirmed write completes after this time.
  private static final Duration ACK_TIMEOUT = Duration.ofMillis(1_250);

  private final SimLoop loop;
  private final Duration latency;
  private final Map<String, Node> nodes = new HashMap<>();
  private final Set<String> live = new TreeSet<>();
  private final Set<String> cutOff = new HashSet<>();
  private final Set<String> unheard = new HashSet<>();
  private final Map<String, Duration> slow = new HashMap<>();
  private final List<Runnable> watchers = new ArrayList<>();

  private static final class Node {
    private final Map<String, MemoryMap<?, ?>> maps = new HashMap<>();
    private HomeReplication replication;

    private Node(String member) {
      replication = new HomeReplication(member);
    }
  }

  /// A network in which a write takes `latency`.
  public PeerNetwork(SimLoop loop, Duration latency) {
    this.loop = loop;
    this.latency = latency;
  }

  /// Starts a member with its stored entries.
  public Replication start(String member) {
    Node node = node(member);
    Map<String, MemoryMap<?, ?>> disk = Map.copyOf(node.maps);
    node.maps.clear();
    node.replication = new HomeReplication(member);
    live.add(member);
    notifyWatchers();
    return new Replication() {
      @Override
      public <K, V> ReplicatedMap<K, V> open(MapSchema<K, V> schema, EventLoop owner) {
        MemoryMap<K, V> map = node.replication.open(schema, owner);
        node.maps.put(schema.name(), map);
        copy(disk.get(schema.name()), map);
        loop.after(latency, () -> peers(member).forEach(peer -> sync(peer, member, schema.name())));
        return new Shared<>(map, member, schema.name());
      }
    };
  }

  /// Stops a member at once.
  public void crash(String member) {
    live.remove(member);
    notifyWatchers();
  }

  /// Isolates a member, which the others see as dead, or reconnects and syncs it.
  public void cutOff(String member, boolean cut) {
    if (cut) {
      cutOff.add(member);
    } else {
      cutOff.remove(member);
      for (String peer : peers(member)) {
        node(member)
            .maps
            .keySet()
            .forEach(map -> {
              sync(peer, member, map);
              sync(member, peer, map);
            });
      }
    }
    notifyWatchers();
  }

  /// Drops or restores a member's outgoing messages, without changing the membership.
  public void silence(String member, boolean silenced) {
    if (silenced) {
      unheard.add(member);
    } else {
      unheard.remove(member);
    }
  }

  /// Delays the writes to one map, so that writes to others overtake them.
  public void delay(String map, Duration by) {
    slow.put(map, by);
  }

  /// Removes expired entries on all members.
  public void forget() {
    live.forEach(
        member -> List.copyOf(node(member).maps.values()).forEach(MemoryMap::removeExpired));
  }

  /// The members that a member sees, itself included.
  public List<String> seenBy(String member) {
    var seen = new ArrayList<>(peers(member));
    seen.add(member);
    return seen;
  }

  /// How many members there are, dead ones included.
  public int size() {
    return nodes.size();
  }

  /// Adds a listener for membership changes.
  public void watch(Runnable watcher) {
    watchers.add(watcher);
  }

  private Node node(String member) {
    return nodes.computeIfAbsent(member, Node::new);
  }

  private void notifyWatchers() {
    List.copyOf(watchers).forEach(Runnable::run);
  }

  private List<String> peers(String member) {
    return live.stream()
        .filter(peer -> !peer.equals(member))
        .filter(peer -> !cutOff.contains(peer) && !cutOff.contains(member))
        .toList();
  }

  private void sync(String from, String to, String map) {
    copy(node(from).maps.get(map), node(to).maps.get(map));
  }

  @SuppressWarnings("unchecked") // maps of one name have one schema
  private static void copy(@Nullable MemoryMap<?, ?> from, @Nullable MemoryMap<?, ?> to) {
    if (from != null && to != null) {
      ((MemoryMap<Object, Object>) to).receiveAll((MemoryMap<Object, Object>) from);
    }
  }

  private final class Shared<K, V> implements ReplicatedMap<K, V> {
    private final MemoryMap<K, V> map;
    private final String member;
    private final String name;

    private Shared(MemoryMap<K, V> map, String member, String name) {
      this.map = map;
      this.member = member;
      this.name = name;
    }

    @Override
    public Optional<V> get(K key) {
      return map.get(key);
    }

    @Override
    public Optional<Versioned<V>> versioned(K key) {
      return map.versioned(key);
    }

    @Override
    public void forEach(BiConsumer<K, V> each) {
      map.forEach(each);
    }

    @Override
    public int size() {
      return map.size();
    }

    @Override
    public CompletionStage<WriteResult> write(K key, V value) {
      if (peers(member).isEmpty()) {
        return map.write(key, value);
      }
      WriteResult result =
          unheard.contains(member)
              ? new WriteResult.LocalOnly(WriteResult.Reason.TIMEOUT)
              : new WriteResult.Replicated();
      return put(key, value).thenApply(_ -> result);
    }

    @Override
    public CompletionStage<Void> put(K key, V value) {
      CompletionStage<Void> own = map.put(key, value);
      List<String> peers = peers(member);
      if (peers.isEmpty()) {
        return own;
      }
      Versioned<V> written = map.versioned(key).orElseThrow();
      var heard = new CompletableFuture<Void>();
      if (unheard.contains(member)) {
        loop.after(ACK_TIMEOUT, () -> heard.complete(null));
        return heard;
      }
      loop.after(
          latency.plus(slow.getOrDefault(name, Duration.ZERO)),
          () -> peers.forEach(peer -> deliver(peer, key, written)));
      loop.after(latency.multipliedBy(2), () -> heard.complete(null));
      return heard;
    }

    @SuppressWarnings("unchecked") // maps of one name have one schema
    private void deliver(String peer, K key, Versioned<V> written) {
      MemoryMap<K, V> theirs = (MemoryMap<K, V>) node(peer).maps.get(name);
      if (theirs != null && peers(member).contains(peer)) {
        theirs.receive(key, written);
      }
    }

    @Override
    public void watch(Watcher<K, V> watcher) {
      map.watch(watcher);
    }
  }
}
