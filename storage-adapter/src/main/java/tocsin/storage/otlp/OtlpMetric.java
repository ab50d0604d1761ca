package tocsin.storage.otlp;

import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.ingest.Metadata;

/// The description of a metric in a request. Its points are read in place.
///
/// @param from the start of its data message
/// @param to the end of that message
record OtlpMetric(
    String name,
    String description,
    String unit,
    Kind kind,
    boolean isMonotonic,
    int temporality,
    int from,
    int to) {
  private static final int CUMULATIVE = 2;
  private static final int DELTA = 1;

  /// The kinds of metrics.
  enum Kind {
    GAUGE,
    SUM,
    HISTOGRAM,
    EXPONENTIAL,
    SUMMARY,
    UNKNOWN
  }

  private static Kind kind(int field) {
    return switch (field) {
      case 5 -> Kind.GAUGE;
      case 7 -> Kind.SUM;
      case 9 -> Kind.HISTOGRAM;
      case 10 -> Kind.EXPONENTIAL;
      case 11 -> Kind.SUMMARY;
      default -> Kind.UNKNOWN;
    };
  }

  /// Reads the nested message that `in` has entered.
  static OtlpMetric read(ProtoIn in) throws CorruptDataException {
    String name = "";
    String description = "";
    String unit = "";
    Kind kind = Kind.UNKNOWN;
    int from = 0;
    int to = 0;
    while (in.next()) {
      Kind named = kind(in.field());
      if (named != Kind.UNKNOWN) {
        kind = named;
        int length = in.length();
        from = in.position();
        to = from + length;
        in.pass(length);
        continue;
      }
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> description = Metadata.text(in);
        case 3 -> unit = Metadata.text(in);
        default -> in.skip();
      }
    }
    return new OtlpMetric(name, description, unit, kind, false, 0, from, to).withTemporality(in);
  }

  /// Reads temporality and monotonicity, which usually follow the points but are needed first.
  private OtlpMetric withTemporality(ProtoIn in) throws CorruptDataException {
    int position = in.position();
    int end = in.end();
    int temporal = 0;
    boolean monotonic = false;
    in.range(from, to);
    while (in.next()) {
      if (in.field() == 2 && in.wire() == ProtoIn.VARINT) {
        temporal = (int) in.varint();
      } else if (in.field() == 3 && in.wire() == ProtoIn.VARINT) {
        monotonic = in.varint() != 0;
      } else {
        in.skip();
      }
    }
    in.range(position, end);
    return new OtlpMetric(name, description, unit, kind, monotonic, temporal, from, to);
  }

  boolean isCounter() {
    return kind == Kind.SUM && isMonotonic;
  }

  /// Whether its points are changes since the previous point.
  boolean isDelta() {
    return temporality == DELTA && kind != Kind.GAUGE && kind != Kind.SUMMARY;
  }

  boolean isRatio() {
    return kind == Kind.GAUGE && unit.equals("1");
  }

  /// The metric type's number in the remote write protocol.
  int type() {
    return switch (kind) {
      case GAUGE -> 2;
      case SUM -> isMonotonic ? 1 : 2;
      case HISTOGRAM, EXPONENTIAL -> 3;
      case SUMMARY -> 5;
      case UNKNOWN -> 0;
    };
  }

  /// Rejects a metric that cannot be stored as series.
  void check() throws RefusedPointException {
    boolean hasTemporality =
        switch (kind) {
          case SUM, HISTOGRAM, EXPONENTIAL -> true;
          case GAUGE, SUMMARY -> false;
          case UNKNOWN -> throw new RefusedPointException("unknown metric type");
        };
    if (hasTemporality && temporality != CUMULATIVE && !isDelta()) {
      throw new RefusedPointException("no temporality; it must be cumulative or delta");
    }
  }
}
