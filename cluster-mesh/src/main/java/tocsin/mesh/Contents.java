package tocsin.mesh;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tocsin.replica.MapSchema;

/// The entries of a map, indexed by key, by expiry and in a digest tree.
///
/// Entries are appended to one list, and the indexes hold only row numbers. The garbage collector
/// rescans every changed reference in the old generation, which would dominate an alert storm. Hash
/// buckets follow the order of the digest's leaves, so a node's entries are adjacent.
///
/// Members with different clocks expire entries at different times, and would keep finding
/// differences. They therefore compare at the later of their two watermarks; `digestAt` adjusts the
/// digest to it.
final class Contents<K, V> {
  private static final int SMALLEST = 16;
  private static final int NONE = -1;

  private final MapSchema<K, V> schema;
  private final List<StoredEntry<K, V>> rows = new ArrayList<>();
  private final DigestTree<StoredEntry<K, V>> digest = new DigestTree<>(this::within);

  /// The first row of each bucket.
  private int[] first = buckets(SMALLEST);

  /// For each row, the next row of its bucket and half of its key hash, which lets a lookup skip
  /// other keys.
  private long[] links = new long[SMALLEST];

  /// The expiry minute of each row.
  private int[] expiryMinute = new int[SMALLEST];

  private long cut;

  Contents(MapSchema<K, V> schema, long cut) {
    this.schema = schema;
    this.cut = cut;
  }

  private static int[] buckets(int count) {
    int[] empty = new int[count];
    Arrays.fill(empty, NONE);
    return empty;
  }

  /// The entry of a key.
  ///
  /// @param place the hash of the key
  @Nullable StoredEntry<K, V> get(long place, K key) {
    int row = first[bucket(place)];
    while (row != NONE) {
      long link = links[row];
      if ((int) link == half(place)) {
        StoredEntry<K, V> stored = rows.get(row);
        if (stored.place() == place && stored.key().equals(key)) {
          return stored;
        }
      }
      row = next(link);
    }
    return null;
  }

  private static int half(long place) {
    return (int) (place >>> Integer.SIZE);
  }

  private static int next(long link) {
    return (int) (link >> Integer.SIZE);
  }

  private void link(int row, long place, int next) {
    links[row] = ((long) next << Integer.SIZE) | (half(place) & 0xffffffffL);
  }

  private int bucket(long place) {
    return bucketOf(DigestTree.order(place));
  }

  private int bucketOf(long order) {
    return (int) (order >>> (DigestTree.ORDER_BITS - Integer.numberOfTrailingZeros(first.length)));
  }

  int size() {
    return rows.size();
  }

  /// A view of all entries, valid until the next change.
  List<StoredEntry<K, V>> all() {
    return Collections.unmodifiableList(rows);
  }

  /// Adds an entry with a new key.
  void add(StoredEntry<K, V> stored) {
    int row = rows.size();
    if (row == links.length) {
      links = Arrays.copyOf(links, 2 * row);
      expiryMinute = Arrays.copyOf(expiryMinute, 2 * row);
    }
    if (row == first.length) {
      spread(2 * row);
    }
    rows.add(stored);
    link(stored, row);
    count(stored);
  }

  void replace(StoredEntry<K, V> before, StoredEntry<K, V> after) {
    uncount(before);
    after.row(before.row());
    rows.set(before.row(), after);
    count(after);
  }

  private void link(StoredEntry<K, V> stored, int row) {
    int bucket = bucket(stored.place());
    stored.row(row);
    link(row, stored.place(), first[bucket]);
    first[bucket] = row;
  }

  private void unlink(StoredEntry<K, V> stored) {
    int bucket = bucket(stored.place());
    int row = stored.row();
    if (first[bucket] == row) {
      first[bucket] = next(links[row]);
      return;
    }
    int before = first[bucket];
    while (next(links[before]) != row) {
      before = next(links[before]);
    }
    link(before, rows.get(before).place(), next(links[row]));
  }

  private void spread(int buckets) {
    first = buckets(buckets);
    for (int row = 0; row < rows.size(); row++) {
      link(rows.get(row), row);
    }
  }

  private void count(StoredEntry<K, V> stored) {
    long minute = ExpiryWatermark.expiryMinute(schema.expiresAt(stored.key(), stored.value()));
    expiryMinute[stored.row()] = Math.clamp(minute, Integer.MIN_VALUE, Integer.MAX_VALUE);
    if (expiryMinute[stored.row()] > cut) {
      digest.add(stored);
    }
  }

  private void uncount(StoredEntry<K, V> stored) {
    if (expiryMinute[stored.row()] > cut) {
      digest.remove(stored);
    }
  }

  /// Removes an entry, moving the last row into its position.
  void remove(StoredEntry<K, V> stored) {
    uncount(stored);
    unlink(stored);
    int row = stored.row();
    StoredEntry<K, V> last = rows.removeLast();
    if (last.row() != row) {
      unlink(last);
      expiryMinute[row] = expiryMinute[last.row()];
      rows.set(row, last);
      link(last, row);
    }
    if (first.length > SMALLEST && 8 * rows.size() < first.length) {
      shrink();
    }
  }

  private void shrink() {
    int length = first.length / 4;
    links = Arrays.copyOf(links, length);
    expiryMinute = Arrays.copyOf(expiryMinute, length);
    ((ArrayList<StoredEntry<K, V>>) rows).trimToSize();
    spread(length);
  }

  /// The entries that have expired at a watermark.
  List<StoredEntry<K, V>> over(long horizon) {
    var over = new ArrayList<StoredEntry<K, V>>();
    for (int row = 0; row < rows.size(); row++) {
      if (expiryMinute[row] <= horizon) {
        over.add(rows.get(row));
      }
    }
    return over;
  }

  /// The digest of the entries that have not expired at a watermark.
  DigestTree<StoredEntry<K, V>> digestAt(long horizon) {
    for (int row = 0; horizon != cut && row < rows.size(); row++) {
      if (cut < expiryMinute[row] && expiryMinute[row] <= horizon) {
        digest.remove(rows.get(row));
      } else if (horizon < expiryMinute[row] && expiryMinute[row] <= cut) {
        digest.add(rows.get(row));
      }
    }
    cut = horizon;
    return digest;
  }

  /// Visits the digest's entries in a range of its order.
  private void within(long from, long to, Consumer<StoredEntry<K, V>> each) {
    for (int bucket = bucketOf(from); bucket <= bucketOf(to - 1); bucket++) {
      for (int row = first[bucket]; row != NONE; row = next(links[row])) {
        StoredEntry<K, V> stored = rows.get(row);
        long order = DigestTree.order(stored.place());
        if (expiryMinute[row] > cut && from <= order && order < to) {
          each.accept(stored);
        }
      }
    }
  }
}
