package tocsin.storage.chunk;

import java.util.Map;
import tocsin.replica.NewerVersionException;
import tocsin.storage.codec.CorruptDataException;

/// Chunk encodings, with Prometheus's ids.
public enum Encoding {
  /// Floats, each XORed with the previous one.
  XOR(1),
  /// Native histograms with integer counts.
  HISTOGRAM(2),
  /// Native histograms with float counts.
  FLOAT_HISTOGRAM(3);

  /// Prometheus's optional encodings, which Tocsin cannot read.
  private static final Map<Integer, String> OF_PROMETHEUS =
      Map.of(
          4,
          "XOR2, of the feature xor2-encoding",
          5,
          "histograms with start times, of the feature histograms-st-encoding",
          6,
          "float histograms with start times, of the feature histograms-st-encoding");

  private final int id;

  Encoding(int id) {
    this.id = id;
  }

  /// The id used in files.
  public int id() {
    return id;
  }

  /// Returns `id`, which must come from data with a valid checksum.
  ///
  /// @throws NewerVersionException if a later release added the encoding
  public static int requireNotNewer(int id) {
    if (OF_PROMETHEUS.containsKey(id)) {
      throw new NewerVersionException(unsupported(id));
    }
    if (id > FLOAT_HISTOGRAM.id) {
      throw new NewerVersionException("chunk encoding", id, FLOAT_HISTOGRAM.id);
    }
    return id;
  }

  /// Returns the encoding with this id.
  ///
  /// @throws CorruptDataException if it is unknown
  public static Encoding of(int id) throws CorruptDataException {
    return switch (id) {
      case 1 -> XOR;
      case 2 -> HISTOGRAM;
      case 3 -> FLOAT_HISTOGRAM;
      default ->
          throw new CorruptDataException(
              OF_PROMETHEUS.containsKey(id)
                  ? unsupported(id)
                  : "unknown chunk encoding " + id + ", expected 1 to 3");
    };
  }

  private static String unsupported(int id) {
    return "Tocsin cannot read chunk encoding "
        + id
        + ", which Prometheus uses for "
        + OF_PROMETHEUS.get(id)
        + "; send such samples by remote write instead";
  }
}
