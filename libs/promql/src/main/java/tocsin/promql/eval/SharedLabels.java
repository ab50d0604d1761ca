package tocsin.promql.eval;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;

/// Lets plans share equal label sets. Each rule keeps the labels of its input without the metric
/// name, so copies would take memory for every pair of a rule and a series. The table has a fixed
/// size and keeps no label set alive; a collision costs only a copy. Thread-safe.
final class SharedLabels {
  private static final int BITS = 17;
  private static final int SPREAD = 0x9e3779b9;
  private static final AtomicReferenceArray<@Nullable WeakReference<Labels>> RECENT =
      new AtomicReferenceArray<>(1 << BITS);

  private SharedLabels() {}

  /// An equal label set that is already in use, or the given one.
  static Labels of(Labels labels) {
    int slot = (labels.hashCode() * SPREAD) >>> (Integer.SIZE - BITS);
    WeakReference<Labels> entry = RECENT.get(slot);
    Labels known = entry == null ? null : entry.get();
    if (known != null && known.equals(labels)) {
      return known;
    }
    RECENT.lazySet(slot, new WeakReference<>(labels));
    return labels;
  }
}
