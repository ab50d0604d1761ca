package tocsin.storage.otlp;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.value.StaleMarker;
import tocsin.reason.Reason;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.head.AppendResult;
import tocsin.storage.head.Batch;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.head.LabelKey;
import tocsin.storage.head.RefusedSeriesException;
import tocsin.storage.ingest.HistogramRules;
import tocsin.storage.ingest.RejectionListener;

/// Stores data points as samples. If only part of a point can be stored, that part is kept and the
/// first error is reported.
final class OtlpPointWriter {
  private static final long FUTURE_MILLIS = 10 * 60_000L;

  private final Batch batch;
  private final ReplicaFilter replicas;
  private final OtlpTranslation rules;
  private final long latest;
  private final boolean zerosAtStarts;
  private final RejectionListener listener;
  private final Optional<Scope> sender;
  private String outsideScope = "";
  private String problem = "";

  /// The stored labels of the batch's current series.
  private Labels selected = Labels.EMPTY;

  /// Where the current point's series get a zero; 0 for nowhere.
  private long zeroAt;

  /// Takes the samples of the current point, if it is a delta.
  private DeltaBatch.@Nullable Point delta;

  OtlpPointWriter(
      Batch batch,
      ReplicaFilter replicas,
      OtlpTranslation rules,
      long nowMillis,
      boolean zerosAtStarts,
      RejectionListener listener,
      Optional<Scope> sender) {
    this.sender = sender;
    this.listener = listener;
    this.zerosAtStarts = zerosAtStarts;
    this.replicas = replicas;
    this.batch = batch;
    this.rules = rules;
    this.latest = nowMillis + FUTURE_MILLIS;
  }

  /// Hands the samples of a delta point to `into`, and returns its timestamp.
  long writeDelta(String name, OtlpResource resource, OtlpPoint point, DeltaBatch.Point into)
      throws RefusedPointException, IOException {
    delta = into;
    try {
      return write(name, resource, point);
    } finally {
      delta = null;
    }
  }

  /// Stores a point.
  ///
  /// @param name the translated metric name
  /// @return the point's timestamp
  long write(String name, OtlpResource resource, OtlpPoint point)
      throws RefusedPointException, IOException {
    OtlpPoint.Basis basis = point.basis();
    long at = OtlpPointReader.millis(basis.nanos());
    if (basis.nanos() == 0) {
      throw new RefusedPointException("a data point without a time");
    }
    if (at > latest) {
      throw new RefusedPointException(
          Reason.SAMPLE_IN_FUTURE, "out of bounds: timestamp is too far in the future");
    }
    problem = "";
    long start = OtlpPointReader.millis(basis.startNanos());
    zeroAt = zerosAtStarts && start < at && !basis.isEnd() ? start : 0;
    Map<String, String> labels = resource.labels(basis.attributes());
    if (sender.isPresent()) {
      admit(name, labels, sender.get());
    }
    switch (point) {
      case OtlpPoint.Single single -> single(name, labels, at, single);
      case OtlpPoint.Histogram histogram when rules.customBuckets() ->
          put(
              OtlpResource.named(name, labels),
              at,
              OtlpBuckets.ofClassic(histogram),
              basis.exemplars());
      case OtlpPoint.Histogram histogram -> classic(name, labels, at, histogram);
      case OtlpPoint.Exponential histogram ->
          put(
              OtlpResource.named(name, labels),
              at,
              OtlpBuckets.ofExponential(histogram),
              basis.exemplars());
      case OtlpPoint.Summary summary -> summary(name, labels, at, summary);
    }
    if (!problem.isEmpty()) {
      throw new RefusedPointException(null, problem);
    }
    return at;
  }

  /// Sets the scope's label.
  private void admit(String name, Map<String, String> labels, Scope scope)
      throws RefusedPointException {
    try {
      Labels named = Labels.of(scope.label(), labels.getOrDefault(scope.label(), ""));
      labels.put(scope.label(), scope.admit(named).get(scope.label()));
    } catch (IllegalArgumentException e) {
      if (outsideScope.isEmpty()) {
        outsideScope = e.getMessage() + " for metric " + name;
      }
      throw new RefusedPointException(String.valueOf(e.getMessage()));
    }
  }

  /// Why the first point outside the sender's scope was rejected; empty if there was none.
  String outsideScope() {
    return outsideScope;
  }

  private void single(String name, Map<String, String> labels, long at, OtlpPoint.Single point)
      throws RefusedPointException, IOException {
    boolean isEnd = point.basis().isEnd();
    if (point.value().isEmpty() && !isEnd) {
      throw new RefusedPointException("a data point without a value");
    }
    Labels series = OtlpResource.named(name, labels);
    put(series, at, isEnd ? StaleMarker.VALUE : point.value().getAsDouble());
    exemplars(series, point.basis().exemplars());
  }

  private void classic(String name, Map<String, String> labels, long at, OtlpPoint.Histogram point)
      throws RefusedPointException, IOException {
    boolean isEnd = point.basis().isEnd();
    double[] bounds = point.bounds();
    long[] counts = point.counts();
    if (counts.length > 0 && counts.length != bounds.length + 1) {
      throw new RefusedPointException(
          counts.length + " bucket counts for " + bounds.length + " bounds");
    }
    if (point.sum().isPresent()) {
      put(
          OtlpResource.named(name + "_sum", labels),
          at,
          isEnd ? StaleMarker.VALUE : point.sum().getAsDouble());
    }
    double count = isEnd ? StaleMarker.VALUE : unsigned(point.count());
    put(OtlpResource.named(name + "_count", labels), at, count);
    long cumulative = 0;
    for (int i = 0; i < bounds.length && i < counts.length; i++) {
      cumulative += counts[i];
      Labels bucket = bucket(name, labels, bounds[i]);
      put(bucket, at, isEnd ? StaleMarker.VALUE : unsigned(cumulative));
    }
    put(bucket(name, labels, Double.POSITIVE_INFINITY), at, count);
    for (Exemplar each : point.basis().exemplars()) {
      exemplars(bucket(name, labels, boundOf(each, bounds)), List.of(each));
    }
  }

  private static Labels bucket(String name, Map<String, String> labels, double bound) {
    return OtlpResource.named(name + "_bucket", labels, "le", OtlpAttribute.plain(bound));
  }

  private static double boundOf(Exemplar exemplar, double[] bounds) {
    for (double bound : bounds) {
      if (exemplar.value() <= bound) {
        return bound;
      }
    }
    return Double.POSITIVE_INFINITY;
  }

  private static double unsigned(long count) {
    double half = (double) (count >>> 1);
    return count >= 0 ? (double) count : 2 * half;
  }

  private void summary(String name, Map<String, String> labels, long at, OtlpPoint.Summary point)
      throws IOException {
    boolean isEnd = point.basis().isEnd();
    put(OtlpResource.named(name + "_sum", labels), at, isEnd ? StaleMarker.VALUE : point.sum());
    put(
        OtlpResource.named(name + "_count", labels),
        at,
        isEnd ? StaleMarker.VALUE : unsigned(point.count()));
    zeroAt = 0; // Quantiles are not counters.
    for (int i = 0; i < point.quantiles().length; i++) {
      String quantile = OtlpAttribute.plain(point.quantiles()[i]);
      put(
          OtlpResource.named(name, labels, "quantile", quantile),
          at,
          isEnd ? StaleMarker.VALUE : point.values()[i]);
    }
  }

  /// Selects a series in the batch, unless it comes from a standby replica.
  private boolean select(Optional<Labels> stored) throws RefusedSeriesException, IOException {
    if (stored.isPresent()) {
      selected = stored.get();
      batch.on(LabelKey.of(selected));
    }
    return stored.isPresent();
  }

  /// Stores a float, and notes the first problem.
  private void put(Labels series, long at, double value) throws IOException {
    try {
      if (!select(replicas.apply(series, at))) {
        listener.droppedFromStandby(() -> series);
        if (StaleMarker.is(value)) {
          replicas.declinedStaleMarker(series, at);
        }
        return;
      }
      if (delta != null && !StaleMarker.is(value)) {
        delta.add(selected, at, new Total(value, null));
        return;
      }
      if (batch.takesStart(zeroAt, at)) {
        batch.add(zeroAt, 0.0);
      }
      note(batch.add(at, value), series);
    } catch (RefusedSeriesException e) {
      note(e.reason(), series, String.valueOf(e.getMessage()));
    }
  }

  private void put(Labels series, long at, IntHistogram histogram, List<Exemplar> exemplars)
      throws IOException {
    String wrong = histogram.isStale() ? null : HistogramRules.problem(histogram);
    if (wrong != null) {
      note(Reason.SAMPLE_INVALID, series, wrong + " for series " + series);
      return;
    }
    try {
      if (!select(replicas.apply(series, at))) {
        listener.droppedFromStandby(() -> series);
        return;
      }
      if (delta != null && !histogram.isStale()) {
        delta.add(selected, at, new Total(0, histogram.toFloat()));
      } else {
        if (batch.takesStart(zeroAt, at)) {
          batch.add(zeroAt, OtlpBuckets.zero(histogram));
        }
        note(batch.add(at, histogram), series);
      }
    } catch (RefusedSeriesException e) {
      note(e.reason(), series, String.valueOf(e.getMessage()));
    }
    exemplars(series, exemplars);
  }

  /// An exemplar that cannot be stored is dropped without an error.
  private void exemplars(Labels series, List<Exemplar> exemplars) throws IOException {
    if (exemplars.isEmpty() || !problem.isEmpty()) {
      return;
    }
    try {
      if (!select(replicas.apply(series))) {
        return;
      }
      for (Exemplar each : exemplars) {
        if (each.timestampMillis() <= latest) {
          var _ = batch.add(each);
        }
      }
    } catch (RefusedSeriesException e) {
      note(e.reason(), series, String.valueOf(e.getMessage()));
    }
  }

  private void note(AppendResult verdict, Labels series) {
    if (!verdict.isStored()) {
      note(verdict.reason(), series, verdict.message() + " for series " + series);
    }
  }

  private void note(Reason reason, Labels series, String what) {
    listener.rejected(reason, series, what);
    problem = problem.isEmpty() ? what : problem;
  }

  /// Stores `target_info` for a time span. The series is generated here, so its errors are not
  /// reported to the client.
  void targetInfo(Labels resource, long from, long to, long interval, int limit)
      throws IOException, RefusedPointException {
    Labels series;
    try {
      series = sender.map(scope -> scope.admit(resource)).orElse(resource);
    } catch (IllegalArgumentException e) {
      throw new RefusedPointException(String.valueOf(e.getMessage()));
    }
    zeroAt = 0;
    long first = Math.max(from, to - interval * (limit - 1));
    for (long at = first; at < to; at += interval) {
      put(series, at, 1);
    }
    put(series, to, 1);
  }
}
