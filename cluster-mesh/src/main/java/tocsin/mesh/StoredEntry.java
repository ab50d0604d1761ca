package tocsin.mesh;

import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// A stored entry, compared by identity. There is one for each alert, so the timestamp is inlined.
///
/// @param <K> the key
/// @param <V> the value
final class StoredEntry<K, V> implements DigestTree.Item {
  private final K key;
  private final V value;
  private final String member;
  private final long hlc;
  private final long place;
  private final long hash;
  private int row;

  StoredEntry(K key, Versioned<V> entry, long place, long hash) {
    this.key = key;
    this.value = entry.value();
    this.member = entry.stamp().member();
    this.hlc = entry.stamp().hlc();
    this.place = place;
    this.hash = hash;
  }

  K key() {
    return key;
  }

  V value() {
    return value;
  }

  long hlc() {
    return hlc;
  }

  Versioned<V> entry() {
    return new Versioned<>(value, new Stamp(hlc, member));
  }

  @Override
  public long place() {
    return place;
  }

  @Override
  public long hash() {
    return hash;
  }

  /// The entry's row in [Contents].
  int row() {
    return row;
  }

  void row(int now) {
    row = now;
  }
}
