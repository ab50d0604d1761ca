package tocsin.server.release;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.IntPredicate;
import tocsin.storage.codec.ProtoOut;

/// Senders with one sample a second. Times are seconds from the origin.
///
/// @param loads when each metric is 1
record FixtureSenders(FixtureProcess member, Instant origin, Map<String, IntPredicate> loads) {
  /// Waits for a second to begin, and sends its samples.
  void sendAt(int second, String... metrics) throws Exception {
    Thread.sleep(Duration.between(Instant.now(), origin.plusSeconds(second)));
    for (String metric : metrics) {
      send(metric, second, second + 1);
    }
  }

  void send(String metric, int from, int until) throws Exception {
    var series = new ProtoOut(64).message(1, new ProtoOut(64).text(1, "__name__").text(2, metric));
    for (int second = from; second < until; second++) {
      series.message(
          2,
          new ProtoOut(32)
              .f64(1, loads.get(metric).test(second) ? 1 : 0)
              .varint(2, origin.plusSeconds(second).toEpochMilli()));
    }
    member.remoteWrite(series);
  }
}
