package tocsin.storage.ingest;

import java.io.IOException;
import tocsin.promql.value.StaleMarker;
import tocsin.reason.Reason;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.head.AppendResult;
import tocsin.storage.head.Batch;
import tocsin.storage.head.Exemplars;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.head.RefusedSeriesException;

/// Appends the samples of one request, and collects counts and errors.
final class RequestAppender {
  private static final long FUTURE_MILLIS = 10 * 60_000L;

  final Reasons reasons = new Reasons();
  long samples;
  long histograms;
  long exemplars;
  long newest = Long.MIN_VALUE;

  private final Batch batch;
  private final long latest;
  private final boolean zerosAtStarts;
  private final ReplicaFilter replicas;
  private final RejectionListener listener;

  /// Whether the current series comes from a standby replica. Its samples are counted as written,
  /// because a remote write 2.0 sender treats a lower count as an error.
  private boolean standby;

  RequestAppender(
      Batch batch,
      long nowMillis,
      boolean zerosAtStarts,
      ReplicaFilter replicas,
      RejectionListener listener) {
    this.listener = listener;
    this.replicas = replicas;
    this.batch = batch;
    this.zerosAtStarts = zerosAtStarts;
    this.latest = nowMillis + FUTURE_MILLIS;
  }

  /// Selects a series, and returns false if it is rejected.
  boolean on(RawLabels labels) throws IOException {
    try {
      standby = !replicas.accept(labels);
      if (standby) {
        listener.droppedFromStandby(labels::decoded);
      } else {
        batch.on(labels);
      }
      return true;
    } catch (RefusedSeriesException e) {
      reject(e.reason(), labels, String.valueOf(e.getMessage()));
      return false;
    }
  }

  /// Reads the current field as a sample, and appends it.
  ///
  /// @param hasStart whether the protocol version has start timestamps
  void readSample(ProtoIn in, RawLabels labels, boolean hasStart) throws IOException {
    double value = 0;
    long timestamp = 0;
    long start = 0;
    int outer = in.enter();
    while (in.next()) {
      if (in.field() == 1) {
        in.expect(ProtoIn.FIXED64);
        value = in.f64();
      } else if (in.field() == 2) {
        in.expect(ProtoIn.VARINT);
        timestamp = in.varint();
      } else if (in.field() == 3 && hasStart) {
        start = in.varint();
      } else {
        in.skip();
      }
    }
    in.leave(outer);
    sample(labels, start, timestamp, value);
  }

  /// Reads the current field as a histogram, and appends it.
  void readHistogram(ProtoIn in, RawLabels labels) throws IOException {
    int outer = in.enter();
    HistogramIn histogram = HistogramIn.read(in);
    in.leave(outer);
    histogram(labels, histogram);
  }

  /// Appends a sample; `start` is the counter's start timestamp, or 0.
  private void sample(RawLabels labels, long start, long timestamp, double value)
      throws IOException {
    if (!reconsider(labels, timestamp)) {
      return;
    }
    if (StaleMarker.is(value)) {
      replicas.sawStaleMarker(timestamp);
    }
    if (standby) {
      samples++;
      keepIfStale(labels, timestamp, value);
      return;
    }
    if (isFuture(labels, timestamp)) {
      return;
    }
    newest = Math.max(newest, timestamp);
    try {
      if (beginsAt(start, timestamp)) {
        batch.add(start, 0.0);
      }
      AppendResult verdict = batch.add(timestamp, value);
      if (countsAsWritten(verdict)) {
        samples++;
      } else {
        refuse(verdict, labels);
      }
    } catch (RefusedSeriesException e) {
      reject(e.reason(), labels, String.valueOf(e.getMessage()));
    }
  }

  private void histogram(RawLabels labels, HistogramIn histogram) throws IOException {
    if (!reconsider(labels, histogram.timestamp())) {
      return;
    }
    if (standby) {
      histograms++;
      keepIfStale(labels, histogram.timestamp(), histogram.sum());
      return;
    }
    if (isFuture(labels, histogram.timestamp())) {
      return;
    }
    newest = Math.max(newest, histogram.timestamp());
    String problem = histogram.problem();
    if (problem != null) {
      reject(Reason.SAMPLE_INVALID, labels, problem + " for series " + labels);
      return;
    }
    try {
      if (beginsAt(histogram.start(), histogram.timestamp())) {
        add(histogram.zeroAtStart());
      }
      AppendResult verdict = add(histogram);
      if (countsAsWritten(verdict)) {
        histograms++;
      } else {
        refuse(verdict, labels);
      }
    } catch (RefusedSeriesException e) {
      reject(e.reason(), labels, String.valueOf(e.getMessage()));
    }
  }

  /// Selects a standby's series if the elected replica is too far behind this sample. Returns false
  /// if the sample is rejected.
  private boolean reconsider(RawLabels labels, long timestamp) throws IOException {
    try {
      if (replicas.reconsider(labels, timestamp)) {
        batch.on(labels);
        standby = false;
      }
      return true;
    } catch (RefusedSeriesException e) {
      reject(e.reason(), labels, String.valueOf(e.getMessage()));
      return false;
    }
  }

  private void keepIfStale(RawLabels labels, long timestamp, double value) {
    try {
      if (StaleMarker.is(value) && timestamp <= latest) {
        replicas.declinedStaleMarker(labels.toLabels(), timestamp);
      }
    } catch (RefusedSeriesException e) {
      reject(e.reason(), labels, String.valueOf(e.getMessage()));
    }
  }

  private AppendResult add(HistogramIn histogram) throws RefusedSeriesException, IOException {
    IntHistogram integers = histogram.integers();
    return integers != null
        ? batch.add(histogram.timestamp(), integers)
        : batch.add(histogram.timestamp(), histogram.floats());
  }

  private boolean beginsAt(long start, long timestamp) {
    return zerosAtStarts && start < timestamp && batch.takesStart(start, timestamp);
  }

  /// Appends an exemplar to the selected series.
  ///
  /// @return the error message, or the empty string
  String exemplar(Exemplar exemplar) {
    if (standby) {
      exemplars++;
      return "";
    }
    if (exemplar.timestampMillis() > latest) {
      return "out of bounds: timestamp is too far in the future";
    }
    Exemplars.Outcome outcome = batch.add(exemplar);
    switch (outcome) {
      case KEPT, SAME -> exemplars++;
      case OUT_OF_ORDER, TOO_LONG, DISABLED -> {}
    }
    return outcome.message();
  }

  private boolean isFuture(RawLabels labels, long timestamp) {
    if (timestamp > latest) {
      reject(
          Reason.SAMPLE_IN_FUTURE,
          labels,
          "out of bounds: timestamp is too far in the future for series " + labels);
      return true;
    }
    return false;
  }

  private boolean countsAsWritten(AppendResult verdict) {
    if (verdict == AppendResult.OUT_OF_ORDER || verdict == AppendResult.DUPLICATE) {
      return replicas.hasOtherWriter();
    }
    return verdict.isStored();
  }

  private void refuse(AppendResult verdict, RawLabels labels) {
    if (verdict != AppendResult.OVERRULED) {
      reject(verdict.reason(), labels, verdict.message() + " for series " + labels);
    }
  }

  /// Reports a rejection to the client and to the listener.
  void reject(Reason reason, RawLabels labels, String message) {
    reasons.add(message);
    listener.rejected(reason, labels.decoded(), message);
  }

  WriteOutcome outcome() {
    return reasons.isEmpty()
        ? new WriteOutcome.Written(samples, histograms, exemplars)
        : new WriteOutcome.Refused(reasons.toList(), samples, histograms, exemplars);
  }
}
