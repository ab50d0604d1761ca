package tocsin.mesh;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A tree of hash sums over a map's entries, placed by key hash. Each node has 64 children and
/// there are three levels, so a write changes four sums. Members find one differing entry in a
/// million with three exchanges of half a kilobyte.
///
/// Sums can be forged, so the transport must authenticate peers.
///
/// @param <T> the entries
final class DigestTree<T extends DigestTree.Item> {
  /// The children of a node.
  static final int WIDTH = 64;

  /// The level of the leaves; the root's is 0.
  static final int LEAVES = 3;

  private static final int BITS = 6;

  /// An entry of the tree.
  interface Item {
    /// The hash of its key.
    long place();

    /// The hash of the whole entry.
    long hash();
  }

  /// A node, identified by its level and its index in that level.
  record Node(int level, int index) {
    static final Node ROOT = new Node(0, 0);

    Node {
      if (level < 0 || level > LEAVES || index < 0 || index >= 1 << (BITS * level)) {
        throw new IllegalArgumentException("no node " + index + " at level " + level);
      }
    }

    Node child(int number) {
      return new Node(level + 1, index * WIDTH + number);
    }
  }

  /// The bits of a position in leaf order. They are finer than the leaves, so that larger tables
  /// can use the same order.
  static final int ORDER_BITS = 32;

  private static final int LEAF_BITS = BITS * LEAVES;
  private static final int FINER_BITS = ORDER_BITS - LEAF_BITS;

  private final long[][] sums = {new long[1], new long[WIDTH], new long[WIDTH * WIDTH]};
  private final int[][] counts = {new int[1], new int[WIDTH], new int[WIDTH * WIDTH]};

  /// Allocated only for the nodes of level two that have entries, because most maps are small.
  private final List<long @Nullable []> leaves =
      new ArrayList<long @Nullable []>(Collections.nCopies(WIDTH * WIDTH, null));

  private final Source<T> source;

  /// Provides the entries of the tree.
  ///
  /// @param <T> the entries
  @FunctionalInterface
  interface Source<T> {
    /// Visits the entries whose position is in `[from, to)`.
    void within(long from, long to, Consumer<T> each);
  }

  DigestTree(Source<T> source) {
    this.source = source;
  }

  /// The position of a key hash in leaf order, in [#ORDER_BITS] bits.
  static long order(long place) {
    long leaf = place & ((1 << LEAF_BITS) - 1);
    return (leaf << FINER_BITS) | ((place >>> LEAF_BITS) & ((1 << FINER_BITS) - 1));
  }

  private static int index(long place, int level) {
    return (int) (place & ((1 << LEAF_BITS) - 1)) >> (BITS * (LEAVES - level));
  }

  void add(T item) {
    change(item.place(), item.hash(), 1);
  }

  void remove(T item) {
    change(item.place(), -item.hash(), -1);
  }

  private void change(long place, long hash, int count) {
    for (int level = 0; level < LEAVES; level++) {
      sums[level][index(place, level)] += hash;
      counts[level][index(place, level)] += count;
    }
    int parent = index(place, LEAVES - 1);
    long[] siblings = Objects.requireNonNullElseGet(leaves.get(parent), () -> new long[WIDTH]);
    siblings[index(place, LEAVES) % WIDTH] += hash;
    leaves.set(parent, counts[LEAVES - 1][parent] == 0 ? null : siblings);
  }

  long allocatedLeaves() {
    return leaves.stream().filter(Objects::nonNull).count() * WIDTH;
  }

  long root() {
    return sums[0][0];
  }

  /// The number of entries below a node.
  int count(Node node) {
    return node.level() < LEAVES ? counts[node.level()][node.index()] : items(node).size();
  }

  int count() {
    return counts[0][0];
  }

  private List<T> items(Node node) {
    var items = new ArrayList<T>();
    forEach(node, items::add);
    return items;
  }

  /// The sums of a node's children.
  long[] children(Node node) {
    long[] children = new long[WIDTH];
    for (int i = 0; i < WIDTH; i++) {
      children[i] = sum(node.child(i));
    }
    return children;
  }

  private long sum(Node node) {
    if (node.level() < LEAVES) {
      return sums[node.level()][node.index()];
    }
    long[] siblings = leaves.get(node.index() / WIDTH);
    return siblings == null ? 0 : siblings[node.index() % WIDTH];
  }

  /// Calls back for each entry below a node.
  void forEach(Node node, Consumer<T> each) {
    int bits = BITS * (LEAVES - node.level()) + FINER_BITS;
    source.within((long) node.index() << bits, (node.index() + 1L) << bits, each);
  }

  /// The entries with this key hash; more than one only after a collision.
  List<T> at(long place) {
    var found = new ArrayList<T>(1);
    source.within(
        order(place),
        order(place) + 1,
        item -> {
          if (item.place() == place) {
            found.add(item);
          }
        });
    return found;
  }
}
