package tocsin.mesh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;

/// Finds and repairs the differences between two copies of a map. It compares roots, descends the
/// digest tree where sums differ, compares entry hashes, and sends the differing entries as deltas.
/// Traffic grows with the difference, not with the map.
///
/// A member that is empty, or was away for longer than deletions are remembered, is not
/// authoritative: it drops its old entries that peers lack. It becomes authoritative by syncing
/// with a member that is, or by running long enough.
final class AntiEntropy<K, V> {
  private static final Logger LOG = LoggerFactory.getLogger(AntiEntropy.class);
  private static final Duration AUTHORITY_AFTER = Duration.ofHours(1);
  private static final int LISTED_AT_ONCE = 32;
  private static final int MAX_NODES = 256;
  private static final int MAX_LISTINGS = 4_096;

  private final ReplicaStore<K, V> store;
  private final EventLoop loop;
  private final Replica<K> replica;
  private final long leftAt;
  private final long begunNanos;
  private final Set<String> authorities = new HashSet<>();
  private boolean authority;

  /// The operations of the replica that anti-entropy needs.
  interface Replica<K> {
    String map();

    long systemMillis();

    void send(String peer, Frame frame);

    /// The queue of a live peer, otherwise null.
    @org.jspecify.annotations.Nullable
    PeerDeltaQueue<K> queue(String peer);

    /// Queues keys for a peer.
    void enqueue(String peer, List<K> keys);
  }

  AntiEntropy(ReplicaStore<K, V> store, EventLoop loop, Replica<K> replica) {
    this.store = store;
    this.loop = loop;
    this.replica = replica;
    this.leftAt = store.newest();
    this.authority = leftAt > 0 && !store.wasAway();
    this.begunNanos = loop.monotonicNanos();
  }

  boolean hasAuthority() {
    if (!authority && loop.monotonicNanos() - begunNanos >= AUTHORITY_AFTER.toNanos()) {
      authority = true;
    }
    return authority;
  }

  /// Begins a comparison with a peer.
  void begin(String peer) {
    sendRoot(peer, store.horizon(), false);
  }

  private void sendRoot(String peer, long horizon, boolean answer) {
    DigestTree<StoredEntry<K, V>> digest = store.digestAt(horizon);
    replica.send(
        peer,
        new Frame.Root(
            replica.map(),
            horizon,
            digest.root(),
            digest.count(),
            replica.systemMillis(),
            answer,
            hasAuthority()));
  }

  /// Handles a peer's root, and returns whether a repair started.
  boolean received(String from, Frame.Root theirs) {
    PeerDeltaQueue<K> queue = replica.queue(from);
    if (queue == null) {
      return false;
    }
    note(from, theirs.authority());
    if (theirs.authority()) {
      store.expireWithPeer(theirs.horizon());
    }
    queue.peerHas(theirs.count());
    if (theirs.count() == 0) {
      queue.stateReceived();
    }
    long horizon = Math.max(theirs.horizon(), store.horizon());
    DigestTree<StoredEntry<K, V>> digest = store.digestAt(horizon);
    if (theirs.horizon() < horizon) {
      if (!theirs.answer()) {
        sendRoot(from, horizon, false);
      }
      return false;
    }
    if (theirs.root() == digest.root() && theirs.count() == digest.count()) {
      inSync(from, queue);
      if (!theirs.answer()) {
        sendRoot(from, horizon, true);
      }
      return false;
    }
    if (!queue.isIdle()) {
      return false;
    }
    if (theirs.count() == 0 && (hasAuthority() || !theirs.authority())) {
      replica.enqueue(from, keys(digest, DigestTree.Node.ROOT));
    } else {
      expand(from, horizon, digest, List.of(DigestTree.Node.ROOT));
    }
    return true;
  }

  private void note(String peer, boolean hasAuthority) {
    if (hasAuthority) {
      authorities.add(peer);
    } else {
      authorities.remove(peer);
    }
  }

  private void inSync(String peer, PeerDeltaQueue<K> queue) {
    queue.inSync();
    if (authorities.contains(peer)) {
      authority = true;
    }
  }

  private static <K, V> List<K> keys(DigestTree<StoredEntry<K, V>> digest, DigestTree.Node node) {
    var keys = new ArrayList<K>();
    digest.forEach(node, stored -> keys.add(stored.key()));
    return keys;
  }

  /// Sends the child sums of differing nodes, or the entry hashes of small ones.
  private void expand(
      String peer,
      long horizon,
      DigestTree<StoredEntry<K, V>> digest,
      List<DigestTree.Node> differing) {
    var nodes = new ArrayList<Frame.Sums>();
    var listings = new ArrayList<Frame.Listing>();
    for (DigestTree.Node node : differing) {
      boolean listed = isListed(digest, node);
      if (listed && listings.size() < MAX_LISTINGS) {
        listings.add(listing(digest, node));
      } else if (!listed && nodes.size() < MAX_NODES) {
        nodes.add(new Frame.Sums(node, digest.children(node)));
      }
    }
    if (!nodes.isEmpty()) {
      replica.send(peer, new Frame.Nodes(replica.map(), horizon, nodes));
    }
    if (!listings.isEmpty()) {
      replica.send(peer, new Frame.Items(replica.map(), horizon, false, hasAuthority(), listings));
    }
  }

  private static boolean isListed(DigestTree<?> digest, DigestTree.Node node) {
    return node.level() == DigestTree.LEAVES || digest.count(node) <= LISTED_AT_ONCE;
  }

  private Frame.Listing listing(DigestTree<StoredEntry<K, V>> digest, DigestTree.Node node) {
    int count = digest.count(node);
    var items = new ArrayList<StoredEntry<K, V>>(count);
    digest.forEach(node, items::add);
    return new Frame.Listing(
        node,
        items.stream().mapToLong(StoredEntry::place).toArray(),
        items.stream().mapToLong(StoredEntry::hash).toArray());
  }

  void received(String from, Frame.Nodes theirs) {
    if (replica.queue(from) == null || theirs.horizon() < store.horizon()) {
      return;
    }
    DigestTree<StoredEntry<K, V>> digest = store.digestAt(theirs.horizon());
    expand(from, theirs.horizon(), digest, differing(digest, theirs.nodes()));
  }

  private static List<DigestTree.Node> differing(DigestTree<?> digest, List<Frame.Sums> theirs) {
    var differing = new ArrayList<DigestTree.Node>();
    for (Frame.Sums sums : theirs) {
      long[] ours = digest.children(sums.node());
      for (int i = 0; i < ours.length; i++) {
        if (ours[i] != sums.children()[i]) {
          differing.add(sums.node().child(i));
        }
      }
    }
    return differing;
  }

  void received(String from, Frame.Items theirs) {
    if (replica.queue(from) == null || theirs.horizon() < store.horizon()) {
      return;
    }
    note(from, theirs.authority());
    DigestTree<StoredEntry<K, V>> digest = store.digestAt(theirs.horizon());
    var findings = new Findings<K, V>();
    for (Frame.Listing listing : theirs.listings()) {
      findings.compare(listing, digest);
    }
    List<Long> wanted = reconcile(from, theirs.authority(), findings);
    boolean theyKnowLess = !theirs.authority() && hasAuthority();
    if (theyKnowLess && !theirs.answer() && !findings.lackingHere.isEmpty()) {
      var answers = theirs.listings().stream().map(each -> listing(digest, each.node()));
      replica.send(
          from, new Frame.Items(replica.map(), theirs.horizon(), true, true, answers.toList()));
    }
    if (!wanted.isEmpty()) {
      long[] places = wanted.stream().mapToLong(Long::longValue).toArray();
      replica.send(from, new Frame.Want(replica.map(), places));
    }
    replica.enqueue(from, findings.toSend.stream().map(StoredEntry::key).toList());
  }

  /// Drops what an authoritative peer has deleted, and returns the key hashes to ask it for.
  private List<Long> reconcile(String from, boolean theirAuthority, Findings<K, V> findings) {
    if (theirAuthority && !hasAuthority()) {
      dropDeleted(from, findings);
    }
    var wanted = new TreeSet<>(findings.differing);
    if (theirAuthority || !hasAuthority()) {
      wanted.addAll(findings.lackingHere);
    }
    return List.copyOf(wanted);
  }

  private void dropDeleted(String from, Findings<K, V> findings) {
    int dropped = 0;
    for (StoredEntry<K, V> stored : findings.lackingThere) {
      if (stored.entry().stamp().millis() <= leftAt) {
        store.drop(stored, stored.hlc());
        findings.toSend.remove(stored);
        dropped++;
      }
    }
    if (dropped > 0) {
      LOG.atInfo()
          .addKeyValue("map", replica.map())
          .addKeyValue("peer", from)
          .addKeyValue("entries", dropped)
          .log("Dropped entries that were deleted while this member was away");
    }
  }

  void received(String from, Frame.Want want) {
    if (replica.queue(from) == null) {
      return;
    }
    DigestTree<StoredEntry<K, V>> digest = store.digestAt(store.horizon());
    var keys = new ArrayList<K>();
    for (long place : want.places()) {
      digest.at(place).forEach(stored -> keys.add(stored.key()));
    }
    replica.enqueue(from, keys);
  }

  /// A peer that is not live here gets no reply, because it would get no later writes either.
  void received(String from, Frame.Pull pull) {
    if (replica.queue(from) == null) {
      return;
    }
    DigestTree<StoredEntry<K, V>> digest = store.digestAt(store.horizon());
    var sums = new ArrayList<Frame.Sums>();
    var listings = new ArrayList<Frame.Listing>();
    for (DigestTree.Node node : pull.nodes().stream().limit(RepairRounds.BATCH).toList()) {
      if (isListed(digest, node)) {
        listings.add(listing(digest, node));
      } else {
        sums.add(new Frame.Sums(node, digest.children(node)));
      }
    }
    var entries = new ArrayList<byte[]>();
    int served = 0;
    for (int size = 0;
        served < pull.places().length && size < PeerDeltaQueue.LARGEST_DELTA;
        served++) {
      for (StoredEntry<K, V> stored : digest.at(pull.places()[served])) {
        entries.add(store.encoded(stored.key()));
        size += entries.getLast().length;
      }
    }
    replica.send(
        from,
        new Frame.Pulled(
            replica.map(), pull.number(), hasAuthority(), sums, listings, served, entries));
  }

  /// Returns what to pull next.
  RepairRounds.Differences received(String from, Frame.Pulled theirs) {
    DigestTree<StoredEntry<K, V>> digest = store.digestAt(store.horizon());
    var findings = new Findings<K, V>();
    theirs.listings().forEach(listing -> findings.compare(listing, digest));
    return new RepairRounds.Differences(
        differing(digest, theirs.sums()), reconcile(from, theirs.authority(), findings));
  }

  /// The differences found in a peer's listing.
  private static final class Findings<K, V> {
    private final Set<StoredEntry<K, V>> toSend = new LinkedHashSet<>();
    private final Set<StoredEntry<K, V>> lackingThere = new HashSet<>();
    private final Set<Long> lackingHere = new HashSet<>();
    private final Set<Long> differing = new HashSet<>();

    private void compare(Frame.Listing listing, DigestTree<StoredEntry<K, V>> digest) {
      Map<Long, Long> theirs = HashMap.newHashMap(listing.places().length);
      for (int i = 0; i < listing.places().length; i++) {
        theirs.put(listing.places()[i], listing.hashes()[i]);
      }
      Map<Long, StoredEntry<K, V>> ours = new TreeMap<>();
      digest.forEach(listing.node(), stored -> ours.put(stored.place(), stored));
      ours.forEach((place, stored) -> {
        Long hash = theirs.get(place);
        if (hash == null) {
          lackingThere.add(stored);
          toSend.add(stored);
        } else if (hash != stored.hash()) {
          differing.add(place);
          toSend.add(stored);
        }
      });
      for (Long place : theirs.keySet()) {
        if (!ours.containsKey(place)) {
          lackingHere.add(place);
        }
      }
    }
  }
}
