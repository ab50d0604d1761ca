package tocsin.storage.otlp;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.Scope;
import tocsin.promql.value.FloatHistogram;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;
import tocsin.storage.ingest.HistogramIn;
import tocsin.storage.ingest.HistogramOut;
import tocsin.storage.otlp.StoredTotals.Lookup;

/// The protobuf messages between members that convert deltas. Unknown fields are skipped.
///
/// | Message | Fields |
/// |---|---|
/// | request | 1: an OTLP request to convert; or 2: repeated lookup; or 3: a scoped request |
/// | scoped request | 1: an OTLP request to convert; 2: the label of its sender's scope; 3: repeated value |
/// | lookup | 1: repeated label; 2: from |
/// | response to 1 | 1: rejected points; one of 2: their reasons, 3: unreadable, 4: failed. Empty to decline |
/// | response to 2 | 1: repeated total |
/// | total | 1: the lookup's position; 2: timestamp; 3: float; 4: histogram |
final class DeltaMessages {
  /// Only points that are hours late read this much. Their samples have long been replicated.
  private static final int MAX_TOTALS_BYTES = 8 << 20;

  private DeltaMessages() {}

  /// A request from a peer.
  sealed interface Request {
    /// Store this OTLP request.
    record Convert(byte[] message, Optional<Scope> sender) implements Request {}

    /// Return these totals.
    record Read(List<Lookup> lookups) implements Request {}
  }

  /// A member that does not know scopes skips a scoped request, and so declines it.
  static byte[] convert(Request.Convert request) {
    ProtoOut out = new ProtoOut(request.message().length + 32).bytes(1, request.message());
    if (request.sender().isEmpty()) {
      return out.toBytes();
    }
    Scope scope = request.sender().get();
    out.text(2, scope.label());
    scope.values().forEach(value -> out.text(3, value));
    return new ProtoOut(out.size() + 32).message(3, out).toBytes();
  }

  static byte[] read(List<Lookup> lookups) {
    var out = new ProtoOut(4096);
    lookups.forEach(
        each -> out.message(2, SeriesProto.series(each.series()).varint(2, each.from())));
    return out.toBytes();
  }

  static Request request(byte[] bytes) throws CorruptDataException {
    var in = new ProtoIn(bytes);
    var lookups = new ArrayList<Lookup>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> {
          return new Request.Convert(in.raw(), Optional.empty());
        }
        case 2 -> lookups.add(lookup(in));
        case 3 -> {
          return scoped(in);
        }
        default -> in.skip();
      }
    }
    return new Request.Read(lookups);
  }

  private static Request scoped(ProtoIn in) throws CorruptDataException {
    byte[] message = {};
    String label = "";
    var values = new ArrayList<String>();
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> message = in.raw();
        case 2 -> label = in.text();
        case 3 -> values.add(in.text());
        default -> in.skip();
      }
    }
    in.leave(outer);
    try {
      return new Request.Convert(message, Optional.of(new Scope(label, values)));
    } catch (IllegalArgumentException e) {
      throw new CorruptDataException(String.valueOf(e.getMessage()), e);
    }
  }

  private static Lookup lookup(ProtoIn in) throws CorruptDataException {
    var labels = new LabelsBuilder();
    long from = 0;
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> SeriesProto.readLabel(in, labels);
        case 2 -> from = in.varint();
        default -> in.skip();
      }
    }
    in.leave(outer);
    return new Lookup(labels.build(), from);
  }

  static byte[] outcome(OtlpOutcome outcome) {
    var out = new ProtoOut(64);
    switch (outcome) {
      case OtlpOutcome.Read(long rejected, String reasons) ->
          out.varint(1, rejected).text(2, reasons);
      case OtlpOutcome.Unreadable(String reason) -> out.text(3, reason);
      case OtlpOutcome.Failed(String reason) -> out.text(4, reason);
    }
    return out.toBytes();
  }

  /// Returns nothing if the peer declined.
  static Optional<OtlpOutcome> outcome(byte[] bytes) throws CorruptDataException {
    var in = new ProtoIn(bytes);
    long rejected = 0;
    OtlpOutcome outcome = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> rejected = in.varint();
        case 2 -> outcome = new OtlpOutcome.Read(rejected, in.text());
        case 3 -> outcome = new OtlpOutcome.Unreadable(in.text());
        case 4 -> outcome = new OtlpOutcome.Failed(in.text());
        default -> in.skip();
      }
    }
    return Optional.ofNullable(outcome);
  }

  /// Reads the totals for lookups, and encodes them.
  static byte[] totals(List<Lookup> lookups, StoredTotals stored) throws IOException {
    var out = new ProtoOut(4096);
    for (int i = 0; i < lookups.size() && out.size() < MAX_TOTALS_BYTES; i++) {
      for (var entry : stored.read(lookups.get(i)).entrySet()) {
        var total = new ProtoOut(32).varint(1, i).varint(2, entry.getKey());
        FloatHistogram histogram = entry.getValue().histogram();
        out.message(
            1,
            histogram == null
                ? total.f64(3, entry.getValue().value())
                : total.message(4, HistogramOut.of(histogram, entry.getKey())));
      }
    }
    return out.toBytes();
  }

  /// Decodes the response to lookups, and adds its totals to those of their series.
  static void addTotals(byte[] bytes, List<Lookup> lookups, Map<Labels, Map<Long, Total>> into)
      throws CorruptDataException {
    var in = new ProtoIn(bytes);
    while (in.next()) {
      if (in.field() == 1) {
        addTotal(in, lookups, into);
      } else {
        in.skip();
      }
    }
  }

  private static void addTotal(ProtoIn in, List<Lookup> lookups, Map<Labels, Map<Long, Total>> into)
      throws CorruptDataException {
    long position = -1;
    long at = 0;
    var total = new Total(0, null);
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> position = in.varint();
        case 2 -> at = in.varint();
        case 3 -> total = new Total(in.f64(), null);
        case 4 -> {
          int inner = in.enter();
          total = new Total(0, HistogramIn.read(in).floats());
          in.leave(inner);
        }
        default -> in.skip();
      }
    }
    in.leave(outer);
    if (position < 0 || position >= lookups.size()) {
      throw in.wrong("a total for lookup " + position + " of " + lookups.size());
    }
    into.computeIfAbsent(lookups.get((int) position).series(), _ -> new HashMap<>())
        .putIfAbsent(at, total);
  }
}
