package tocsin.replica;

import java.util.Arrays;

/// A value and the stamp of the write that made it.
public record Versioned<V>(V value, Stamp stamp) {

  /// The later of two writes. The encoded value breaks ties.
  public static <V> Versioned<V> newest(Versioned<V> a, Versioned<V> b, Codec<V> values) {
    int order = a.stamp().compareTo(b.stamp());
    if (order == 0) {
      order = Arrays.compareUnsigned(values.encode(a.value()), values.encode(b.value()));
    }
    return order >= 0 ? a : b;
  }
}
