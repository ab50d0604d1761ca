package tocsin.jepsen.oracle;

import tocsin.labels.Labels;

/// A float sample.
///
/// @param timestamp in epoch milliseconds
record Sample(Labels series, long timestamp, double value) {
  Sample movedBy(long millis) {
    return new Sample(series, timestamp + millis, value);
  }
}
