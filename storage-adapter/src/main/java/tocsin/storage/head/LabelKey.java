package tocsin.storage.head;

import java.nio.charset.StandardCharsets;
import tocsin.labels.Labels;

/// A label set to look up. It avoids decoding a request's labels into strings when the series
/// exists.
public interface LabelKey {
  /// A hash that does not depend on the representation.
  long hash();

  /// Whether this key equals a label set.
  boolean is(Labels labels);

  /// Decodes the label set.
  ///
  /// @throws RefusedSeriesException if it is invalid
  Labels toLabels() throws RefusedSeriesException;

  /// Wraps a decoded label set.
  static LabelKey of(Labels labels) {
    return of(labels, hashOf(labels));
  }

  /// A label set whose hash is known.
  static LabelKey of(Labels labels, long hash) {
    return new LabelKey() {
      @Override
      public long hash() {
        return hash;
      }

      @Override
      public boolean is(Labels other) {
        return labels.equals(other);
      }

      @Override
      public Labels toLabels() {
        return labels;
      }
    };
  }

  /// The hash of a label set.
  static long hashOf(Labels labels) {
    long hash = LabelHash.SEED;
    for (int i = 0; i < labels.size(); i++) {
      byte[] name = labels.name(i).getBytes(StandardCharsets.UTF_8);
      byte[] value = labels.value(i).getBytes(StandardCharsets.UTF_8);
      hash = LabelHash.add(hash, name, 0, name.length);
      hash = LabelHash.add(hash, value, 0, value.length);
    }
    return hash;
  }
}
