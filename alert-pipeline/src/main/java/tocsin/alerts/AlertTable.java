package tocsin.alerts;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;

/// A compact table of alerts by fingerprint. Every alert is in the store and in a group, so hash
/// map nodes would use as much memory as the alerts. Confined to one loop.
///
/// Alerts are in a dense array. The index uses linear probing with backward-shift deletion, and
/// holds no references for the garbage collector to scan. Each slot includes half of the
/// fingerprint, which avoids three cache misses for each collision.
public final class AlertTable {
  private static final int MIN_CAPACITY = 4;
  private static final int SAMPLE = 10_000;
  private static final long NONE = -1;
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private @Nullable Tracked[] alerts = new Tracked[MIN_CAPACITY];
  private int size;

  /// The array index in the high 32 bits and half of the fingerprint in the low ones, or [#NONE].
  private long[] slots = slots(MIN_CAPACITY);

  private static long[] slots(int count) {
    long[] slots = new long[count];
    Arrays.fill(slots, NONE);
    return slots;
  }

  private static long slot(int index, long bits) {
    return ((long) index << Integer.SIZE) | (bits & 0xffffffffL);
  }

  private static int index(long slot) {
    return (int) (slot >> Integer.SIZE);
  }

  private int home(long bits) {
    return (int) ((bits * SPREAD) >>> 32) & (slots.length - 1);
  }

  private Tracked at(int index) {
    Tracked entry = alerts[index];
    if (entry == null) {
      throw new IllegalStateException("no alert at " + index + " of " + size);
    }
    return entry;
  }

  /// The slot that has a fingerprint, or the free slot where it belongs.
  private int find(long bits) {
    int at = home(bits);
    for (long slot = slots[at]; slot != NONE; slot = slots[at]) {
      if ((int) slot == (int) bits && at(index(slot)).bits() == bits) {
        return at;
      }
      at = next(at);
    }
    return at;
  }

  /// Looks up an alert.
  public @Nullable Tracked get(Fingerprint id) {
    return get(id.bits());
  }

  /// Looks up an alert by the bits of its fingerprint.
  public @Nullable Tracked get(long bits) {
    long slot = slots[find(bits)];
    return slot == NONE ? null : alerts[index(slot)];
  }

  /// Adds an alert, and returns the one that it replaced.
  public @Nullable Tracked put(Tracked alert) {
    int at = find(alert.bits());
    if (slots[at] != NONE) {
      int index = index(slots[at]);
      Tracked before = alerts[index];
      alerts[index] = alert;
      return before;
    }
    if (size == alerts.length) {
      alerts = Arrays.copyOf(alerts, size + Math.max(MIN_CAPACITY, size / 2));
    }
    alerts[size] = alert;
    slots[at] = slot(size, alert.bits());
    size++;
    if (4 * size > 3 * slots.length) {
      resize(2 * slots.length);
    }
    return null;
  }

  private void resize(int length) {
    slots = slots(length);
    for (int index = 0; index < size; index++) {
      long bits = at(index).bits();
      slots[find(bits)] = slot(index, bits);
    }
  }

  /// Removes and returns an alert.
  public @Nullable Tracked remove(Fingerprint id) {
    int at = find(id.bits());
    if (slots[at] == NONE) {
      return null;
    }
    int index = index(slots[at]);
    Tracked removed = alerts[index];
    size--;
    Tracked last = at(size);
    slots[find(last.bits())] = slot(index, last.bits());
    alerts[index] = last;
    alerts[size] = null;
    close(at);
    if (slots.length > MIN_CAPACITY && 8 * size < slots.length) {
      alerts = Arrays.copyOf(alerts, Math.max(MIN_CAPACITY, size + size / 2));
      resize(slots.length / 2);
    }
    return removed;
  }

  /// Shifts entries back into an emptied slot.
  private void close(int empty) {
    int gap = empty;
    for (int at = next(gap); slots[at] != NONE; at = next(at)) {
      if (!isBetween(gap, home(at(index(slots[at])).bits()), at)) {
        slots[gap] = slots[at];
        gap = at;
      }
    }
    slots[gap] = NONE;
  }

  private int next(int slot) {
    return (slot + 1) & (slots.length - 1);
  }

  /// Whether the entry at `at` can stay, because its home slot comes after the gap.
  private static boolean isBetween(int gap, int home, int at) {
    return gap < at ? gap < home && home <= at : gap < home || home <= at;
  }

  /// Calls back for each alert; the table must not be changed meanwhile.
  public void forEach(Consumer<Tracked> each) {
    for (int index = 0; index < size; index++) {
      each.accept(at(index));
    }
  }

  /// Whether every alert passes a test. Those that were added last are usually tested first.
  public boolean allMatch(Predicate<Tracked> test) {
    for (int index = size - 1; index >= 0; index--) {
      if (!test.test(at(index))) {
        return false;
      }
    }
    return true;
  }

  /// The current versions of the alerts that pass a test.
  public List<Alert> select(Predicate<Tracked> test) {
    var found = new ArrayList<Alert>();
    for (int index = 0; index < size; index++) {
      Tracked entry = at(index);
      if (test.test(entry)) {
        found.add(entry.alert());
      }
    }
    return found;
  }

  /// The number of firing alerts. Large tables are sampled, because scanning a million alerts
  /// blocks the loop for 100 ms.
  int firing(Instant now) {
    int step = 1 + size / SAMPLE;
    long sampled = 0;
    long firing = 0;
    for (int index = 0; index < size; index += step) {
      sampled++;
      firing += at(index).alert().isResolved(now) ? 0 : 1;
    }
    return (int) (size * firing / Math.max(1, sampled));
  }

  /// The number of alerts.
  public int size() {
    return size;
  }

  /// Whether the table has no alerts.
  public boolean isEmpty() {
    return size == 0;
  }
}
