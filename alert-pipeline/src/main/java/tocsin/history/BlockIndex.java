package tocsin.history;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Fingerprint;

/// Summarizes about 64 KiB of consecutive records: their times, their kinds, and a Bloom filter of
/// their alerts, labels and receivers. Guarded by its segment's lock.
final class BlockIndex {
  static final int BLOCK_BYTES = 64 << 10;
  static final int FILTER_BYTES = 1 << 10;
  private static final int BITS_PER_HASH = 13;
  private static final int HASHES = 4;

  /// With more alerts than this, false positives would select nearly every block.
  private static final int MAX_PROBED_ALERTS = 200;

  final int offset;
  int length;
  long oldest = Long.MAX_VALUE;
  long newest = Long.MIN_VALUE;
  private final Set<Event.Kind> kinds = EnumSet.noneOf(Event.Kind.class);
  private long @Nullable [] filter = new long[FILTER_BYTES / Long.BYTES];

  BlockIndex(int offset) {
    this.offset = offset;
  }

  void add(Records record) {
    oldest = Math.min(oldest, record.millis());
    newest = Math.max(newest, record.millis());
    kinds.add(record.kind());
    LongPredicate addEach =
        key -> {
          addKey(key);
          return false;
        };
    record.anyAlert(addEach);
    record.anyKey(addEach);
  }

  private void addKey(long key) {
    for (int i = 0; filter != null && i < HASHES; i++) {
      int bit = bit(key, i);
      filter[bit / Long.SIZE] |= 1L << bit;
    }
  }

  private boolean mayHave(long key) {
    for (int i = 0; filter != null && i < HASHES; i++) {
      int bit = bit(key, i);
      if ((filter[bit / Long.SIZE] & (1L << bit)) == 0) {
        return false;
      }
    }
    return true;
  }

  private static int bit(long key, int hash) {
    long mixed = (key ^ (key >>> 29)) * 0x9e3779b97f4a7c15L;
    return (int) ((mixed << (hash * BITS_PER_HASH)) >>> (Long.SIZE - BITS_PER_HASH));
  }

  /// Frees the filter. Queries then have to read the block.
  void dropFilter() {
    filter = null;
  }

  boolean mayMatch(EventQuery query) {
    return query.overlaps(oldest, newest)
        && !Collections.disjoint(kinds, query.kinds())
        && query.hasAllKeys(this::mayHave)
        && query.alerts().map(this::mayHaveAny).orElse(true);
  }

  private boolean mayHaveAny(Set<Fingerprint> alerts) {
    if (alerts.size() > MAX_PROBED_ALERTS) {
      return true;
    }
    for (Fingerprint alert : alerts) {
      if (mayHave(alert.bits())) {
        return true;
      }
    }
    return false;
  }
}
