package tocsin.server.api.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import tocsin.promql.eval.Points;

/// Writes the float samples of a matrix as raw JSON. They make up nearly all of a range query's
/// response, need no escaping, and usually share their timestamps, which are formatted only once.
final class SampleArrayWriter {
  private final JsonGenerator json;
  private long[] times = {};

  /// For each of `times`, the text between the previous value and this one: `"],[TIME,"`.
  private String[] separators = {};

  SampleArrayWriter(JsonGenerator json) {
    this.json = json;
  }

  /// Writes the field `values`, unless the series has no float samples.
  void write(Points points) throws IOException {
    useTimes(points.sharedTimes());
    boolean started = false;
    for (int i = 0; i < points.size(); i++) {
      if (points.histogram(i) != null) {
        continue;
      }
      if (started) {
        json.writeRaw(separators[points.sharedFrom() + i]);
      } else {
        json.writeFieldName("values");
        json.writeRawValue("[[" + Numbers.time(points.timestampMillis(i)) + ",\"");
        started = true;
      }
      json.writeRaw(Numbers.sample(points.value(i)));
    }
    if (started) {
      json.writeRaw("\"]]");
    }
  }

  @SuppressWarnings("ReferenceEquality") // Series that share timestamps share the array.
  private void useTimes(long[] next) {
    if (next == times) {
      return;
    }
    times = next;
    separators = new String[times.length];
    for (int i = 0; i < times.length; i++) {
      separators[i] = "\"],[" + Numbers.time(times[i]) + ",\"";
    }
  }
}
