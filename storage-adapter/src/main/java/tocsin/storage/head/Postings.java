package tocsin.storage.head;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/// The ids of the series with one label value. Most values have few series, so they use an array up
/// to 32 ids and a bitmap beyond. Guarded by the index lock.
final class Postings {
  private static final int MAX_ARRAY_SIZE = 32;

  /// The interned value.
  final String value;

  private int[] few;
  private int size;
  private @Nullable RoaringBitmap many;

  Postings(String value) {
    this.value = value;
    this.few = new int[1];
  }

  /// Adds an id, which must be higher than all others.
  void add(int id) {
    if (many != null) {
      many.add(id);
      return;
    }
    if (size == MAX_ARRAY_SIZE) {
      many = RoaringBitmap.bitmapOf(few);
      many.add(id);
      few = new int[0];
      return;
    }
    if (size == few.length) {
      few = Arrays.copyOf(few, Math.max(2, Math.min(MAX_ARRAY_SIZE, 2 * size)));
    }
    few[size++] = id;
  }

  /// Removes series, and returns whether any remain.
  boolean remove(RoaringBitmap gone) {
    if (many != null) {
      many.andNot(gone);
      return !many.isEmpty();
    }
    int kept = 0;
    for (int i = 0; i < size; i++) {
      if (!gone.contains(few[i])) {
        few[kept++] = few[i];
      }
    }
    size = kept;
    return size > 0;
  }

  int size() {
    return many != null ? many.getCardinality() : size;
  }

  int sizeAmong(RoaringBitmap ids) {
    return many != null
        ? RoaringBitmap.andCardinality(many, ids)
        : (int) Arrays.stream(few, 0, size).filter(ids::contains).count();
  }

  void addTo(RoaringBitmap all) {
    if (many != null) {
      all.or(many);
    } else {
      for (int i = 0; i < size; i++) {
        all.add(few[i]);
      }
    }
  }
}
