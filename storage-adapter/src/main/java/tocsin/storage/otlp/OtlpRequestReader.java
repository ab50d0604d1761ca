package tocsin.storage.otlp;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tocsin.labels.Labels;
import tocsin.reason.Reason;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.Reasons;
import tocsin.storage.ingest.RejectionListener;
import tocsin.storage.otlp.OtlpResource.Scope;

/// Walks the resources, scopes, metrics and points of an `ExportMetricsServiceRequest`. Fields may
/// come in any order, so each message is read twice: first its attributes, then its children.
final class OtlpRequestReader {
  /// For a longer span, only the newest `target_info` samples are written.
  private static final int MAX_TARGET_INFO = 300;

  private static final int GAUGE = 2;
  private static final int MAX_SHOWN_NAME = 256;

  private final ProtoIn in;
  private final OtlpTranslation rules;
  private final OtlpNames names;
  private final OtlpPointWriter writer;
  private final DeltaBatch deltas;
  private final Metadata metadata;
  private final RejectionListener listener;
  private final Reasons reasons = new Reasons();
  private long seen;
  private long rejected;
  private long earliest;
  private long newest;

  OtlpRequestReader(
      byte[] message,
      OtlpTranslation rules,
      OtlpPointWriter writer,
      DeltaBatch deltas,
      Metadata metadata,
      RejectionListener listener) {
    this.listener = listener;
    this.deltas = deltas;
    this.in = new ProtoIn(message);
    this.rules = rules;
    this.names = new OtlpNames(rules);
    this.writer = writer;
    this.metadata = metadata;
  }

  void read() throws IOException {
    while (in.next()) {
      if (in.field() == 1) {
        int outer = in.enter();
        resource();
        in.leave(outer);
      } else {
        in.skip();
      }
    }
  }

  /// Whether a request has a delta metric, before any point at which it is malformed.
  static boolean hasDeltas(byte[] message) {
    try {
      return hasDeltas(new ProtoIn(message), 0);
    } catch (CorruptDataException _) {
      return false; // Reading the request reports it.
    }
  }

  /// Searches a request (depth 0), a resource (1) or a scope (2).
  private static boolean hasDeltas(ProtoIn in, int depth) throws CorruptDataException {
    while (in.next()) {
      if (in.field() != (depth == 0 ? 1 : 2)) {
        in.skip();
        continue;
      }
      int outer = in.enter();
      if (depth == 2 ? OtlpMetric.read(in).isDelta() : hasDeltas(in, depth + 1)) {
        return true;
      }
      in.leave(outer);
    }
    return false;
  }

  long stored() {
    return seen - rejected;
  }

  long rejected() {
    return rejected;
  }

  /// The errors of the first rejected points.
  List<String> reasons() {
    return reasons.toList();
  }

  private void resource() throws IOException {
    int from = in.position();
    int to = in.end();
    var attributes = new ArrayList<OtlpAttribute>();
    while (in.next()) {
      if (in.field() == 1) {
        attributes(1, attributes);
      } else {
        in.skip();
      }
    }
    var resource = new OtlpResource(attributes, rules);
    earliest = Long.MAX_VALUE;
    newest = Long.MIN_VALUE;
    in.range(from, to);
    while (in.next()) {
      if (in.field() == 2) {
        int outer = in.enter();
        scope(resource);
        in.leave(outer);
      } else {
        in.skip();
      }
    }
    if (newest != Long.MIN_VALUE) {
      targetInfo(resource);
    }
  }

  /// Enters the current field, and reads the attributes in its field `number`.
  private void attributes(int number, List<OtlpAttribute> into) throws CorruptDataException {
    int outer = in.enter();
    while (in.next()) {
      if (in.field() == number) {
        OtlpAttribute.readInto(into, in);
      } else {
        in.skip();
      }
    }
    in.leave(outer);
  }

  private void targetInfo(OtlpResource resource) throws IOException {
    try {
      Optional<Labels> series = resource.targetInfo();
      if (series.isPresent()) {
        long interval = rules.lookback().toMillis() / 2;
        writer.targetInfo(series.get(), earliest, newest, interval, MAX_TARGET_INFO);
        metadata.put("target_info", GAUGE, "Target metadata", "");
      }
    } catch (RefusedPointException e) {
      reasons.add("target_info: " + e.getMessage());
    }
  }

  private void scope(OtlpResource resource) throws IOException {
    int from = in.position();
    int to = in.end();
    var scope = new Scope("", "", "", List.of());
    String schema = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> scope = readScope();
        case 3 -> schema = in.text();
        default -> in.skip();
      }
    }
    OtlpResource part = resource;
    String problem = "";
    try {
      part = resource.of(new Scope(scope.name(), scope.version(), schema, scope.attributes()));
    } catch (RefusedPointException e) {
      problem = "scope \"" + scope.name() + "\": " + e.getMessage();
    }
    in.range(from, to);
    while (in.next()) {
      if (in.field() == 2) {
        int outer = in.enter();
        metric(part, problem);
        in.leave(outer);
      } else {
        in.skip();
      }
    }
  }

  private Scope readScope() throws CorruptDataException {
    String name = "";
    String version = "";
    var attributes = new ArrayList<OtlpAttribute>();
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> version = in.text();
        case 3 -> OtlpAttribute.readInto(attributes, in);
        default -> in.skip();
      }
    }
    in.leave(outer);
    return new Scope(name, version, "", attributes);
  }

  private void metric(OtlpResource resource, String problemOfScope) throws IOException {
    OtlpMetric metric = OtlpMetric.read(in);
    int end = in.end();
    String name = "";
    String problem = problemOfScope;
    try {
      metric.check();
      name = names.metric(metric);
      metadata.put(name, metric.type(), metric.description(), names.unit(metric));
    } catch (RefusedPointException e) {
      problem = problem.isEmpty() ? String.valueOf(e.getMessage()) : problem;
    }
    in.range(metric.from(), metric.to());
    long points = 0;
    while (in.next()) {
      if (in.field() != 1) {
        in.skip();
        continue;
      }
      points++;
      seen++;
      int outer = in.enter();
      if (problem.isEmpty()) {
        point(metric, name, resource);
      }
      in.leave(outer);
    }
    in.range(end, end);
    if (!problem.isEmpty() && points > 0) {
      rejected += points;
      refuse(metric, problem);
      report(Reason.OTLP_REJECTED, metric, problem);
    }
  }

  private void point(OtlpMetric metric, String name, OtlpResource resource) throws IOException {
    int end = in.end();
    var rejection = new Rejection(metric);
    try {
      OtlpPoint point = new OtlpPointReader(in).read(metric.kind());
      long at =
          metric.isDelta()
              ? writer.writeDelta(
                  name,
                  resource,
                  point,
                  deltas.point(
                      point.basis(),
                      rejection.andThen(why -> report(Reason.OTLP_REJECTED, metric, why))))
              : writer.write(name, resource, point);
      earliest = Math.min(earliest, at);
      newest = Math.max(newest, at);
    } catch (RefusedPointException e) {
      rejection.accept(String.valueOf(e.getMessage()));
      e.unreported().ifPresent(reason -> report(reason, metric, String.valueOf(e.getMessage())));
    }
    in.range(end, end);
  }

  /// Reports a rejection under the name that rules would select.
  private void report(Reason reason, OtlpMetric metric, String why) {
    String name;
    try {
      name = names.metric(metric);
    } catch (RefusedPointException _) {
      name = metric.name();
    }
    listener.rejectedMetric(reason, name, "OTLP metric " + name + ": " + why);
  }

  private void refuse(OtlpMetric metric, String why) {
    String name = metric.name();
    reasons.add(
        "metric \"" + name.substring(0, Math.min(name.length(), MAX_SHOWN_NAME)) + "\": " + why);
  }

  /// Counts a point as rejected once, however many of its samples are.
  private final class Rejection implements Consumer<String> {
    private final OtlpMetric metric;
    private boolean counted;

    Rejection(OtlpMetric metric) {
      this.metric = metric;
    }

    @Override
    public void accept(String reason) {
      if (!counted) {
        counted = true;
        rejected++;
        refuse(metric, reason);
      }
    }
  }
}
