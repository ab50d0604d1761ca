package tocsin.alert;

import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.TextPool;

/// Interns the labels, annotations and URLs of alerts. These take most of an alert's memory, and
/// senders repeat them every minute.
///
/// The table has a fixed size, and an eviction only costs memory. Thread-safe.
public final class AlertPool {
  private static final int WAYS = 4;
  private static final int SLOTS = 1 << 18;
  private static final int FEW = 1 << 10;

  /// The longest annotations that are shared between alerts, in characters. This limits the total
  /// to 16 MB.
  private static final int MAX_SHARED = 16 << 10;

  private final TextPool texts = new TextPool();

  private final @Nullable Labels[] recentAnnotations = new Labels[FEW];

  private final @Nullable Description[] slots;

  /// Half of each slot's fingerprint, which avoids dereferencing slots that cannot match.
  private final int[] halves;

  /// Creates a pool for all alerts of a member.
  public AlertPool() {
    this(SLOTS);
  }

  private AlertPool(int size) {
    slots = new Description[size];
    halves = new int[size];
  }

  /// Creates a pool for a few alerts.
  public static AlertPool small() {
    return new AlertPool(FEW);
  }

  /// The parts of an alert other than its times.
  public record Description(Labels labels, Labels annotations, String generatorUrl) {}

  /// Returns the last description with this fingerprint, unless it was evicted.
  public @Nullable Description last(long fingerprint) {
    int slot = find(fingerprint);
    return slot < 0 ? null : slots[slot];
  }

  private int find(long fingerprint) {
    int first = first(fingerprint);
    for (int slot = first; slot < first + WAYS; slot++) {
      Description there = halves[slot] == (int) fingerprint ? slots[slot] : null;
      if (there != null && there.labels().fingerprintBits() == fingerprint) {
        return slot;
      }
    }
    return -1;
  }

  private int first(long fingerprint) {
    return (int) (fingerprint ^ (fingerprint >>> 32)) & (slots.length - 1) & -WAYS;
  }

  /// Stores a description and returns it, reusing the equal parts of the previous one.
  public Description keep(Labels labels, Labels annotations, String generatorUrl) {
    int slot = find(labels.fingerprintBits());
    Description last = slot < 0 ? null : slots[slot];
    if (last == null || !last.labels().equals(labels)) {
      var made = new Description(labels, shared(annotations), generatorUrl);
      int place = slot < 0 ? slotFor(labels.fingerprintBits()) : slot;
      slots[place] = made;
      halves[place] = (int) labels.fingerprintBits();
      return made;
    }
    boolean sameAnnotations = last.annotations().equals(annotations);
    boolean sameUrl = last.generatorUrl().equals(generatorUrl);
    if (sameAnnotations && sameUrl) {
      return last;
    }
    var made =
        new Description(
            last.labels(),
            sameAnnotations ? last.annotations() : annotations,
            sameUrl ? last.generatorUrl() : generatorUrl);
    slots[slot] = made;
    return made;
  }

  /// Alerts of one rule often have equal annotations.
  private Labels shared(Labels annotations) {
    if (isLong(annotations)) {
      return annotations;
    }
    int slot = annotations.hashCode() & (recentAnnotations.length - 1);
    Labels there = recentAnnotations[slot];
    if (there != null && there.equals(annotations)) {
      return there;
    }
    recentAnnotations[slot] = annotations;
    return annotations;
  }

  private static boolean isLong(Labels annotations) {
    int length = 0;
    for (int i = 0; i < annotations.size(); i++) {
      length += annotations.value(i).length();
    }
    return length > MAX_SHARED;
  }

  /// Removes the description with this fingerprint.
  public void forget(long fingerprint) {
    int slot = find(fingerprint);
    if (slot >= 0) {
      slots[slot] = null;
    }
  }

  /// A free slot of the bucket, or a pseudo-random one to evict.
  private int slotFor(long fingerprint) {
    int first = first(fingerprint);
    for (int slot = first; slot < first + WAYS; slot++) {
      if (slots[slot] == null) {
        return slot;
      }
    }
    return first + (int) ((fingerprint >>> 40) % WAYS);
  }

  /// The pool of label names and values.
  public TextPool texts() {
    return texts;
  }
}
