package tocsin.promql.eval;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tocsin.promql.parse.ParseException;
import tocsin.promql.window.Notes;

/// The deduplicated warning and info annotations of an evaluation.
final class Annotations {
  private static final String WARNING = "PromQL warning: ";
  private static final String INFO = "PromQL info: ";

  private final String query;
  private final Map<String, Note> warnings = new LinkedHashMap<>();
  private final Map<String, Note> infos = new LinkedHashMap<>();
  private final Map<String, Raised> raised = new HashMap<>();

  Annotations(String query) {
    this.query = query;
  }

  private record Note(int position, String suffix, int count) {}

  /// Buckets of a classic histogram whose counts had to be raised.
  record Forced(double lowest, double highest, double most, long first, long last, int samples) {
    Forced and(Forced other) {
      return new Forced(
          Math.min(lowest, other.lowest),
          Math.max(highest, other.highest),
          Math.max(most, other.most),
          Math.min(first, other.first),
          Math.max(last, other.last),
          samples + other.samples);
    }

    private String text() {
      return ", from buckets %s to %s, with a max diff of %s, over %d samples from %s to %s"
          .formatted(
              tocsin.promql.maths.GoFloat.general(lowest),
              tocsin.promql.maths.GoFloat.general(highest),
              tocsin.promql.maths.GoFloat.general(most, 2),
              samples,
              time(first),
              time(last));
    }

    private static String time(long millis) {
      return DateTimeFormatter.ISO_INSTANT.format(
          Instant.ofEpochSecond(Math.floorDiv(millis, 1000L)));
    }
  }

  /// The monotonicity fixes of a metric, and the annotation that reports them.
  private record Raised(String remark, int position, Forced forced) {}

  void warn(String message, int position) {
    warnings.put(WARNING + message, new Note(position, "", 1));
  }

  void info(String message, int position) {
    infos.put(INFO + message, new Note(position, "", 1));
  }

  /// Adds a storage warning, without prefix or position.
  void warnPlain(String message) {
    warnings.put(message, new Note(-1, "", 1));
  }

  void forced(String metric, Forced forced, int position) {
    Raised before = raised.get(metric);
    if (before != null) {
      Forced both = before.forced().and(forced);
      raised.put(metric, new Raised(before.remark(), position, both));
      return;
    }
    String text =
        INFO
            + "input to histogram_quantile needed to be fixed for monotonicity (see"
            + " https://prometheus.io/docs/prometheus/latest/querying/functions/"
            + "#histogram_quantile)"
            + metric;
    infos.put(text, new Note(position, "", 1));
    raised.put(metric, new Raised(text, position, forced));
  }

  /// Returns a sink for the annotations of a range function whose argument is at `position`.
  Notes at(int position) {
    return new Notes() {
      @Override
      public void warn(String message) {
        Annotations.this.warn(message, position);
      }

      @Override
      public void info(String message) {
        Annotations.this.info(message, position);
      }

      @Override
      public void warnCounted(String message) {
        warnings.merge(
            WARNING + message,
            new Note(position, "", 1),
            (old, _) -> {
              int count = old.count() + 1;
              return new Note(position, " (" + count + " occurrences)", count);
            });
      }
    };
  }

  List<String> warnings() {
    return list(warnings);
  }

  List<String> infos() {
    for (Raised each : raised.values()) {
      infos.put(each.remark(), new Note(each.position(), each.forced().text(), 1));
    }
    return list(infos);
  }

  private List<String> list(Map<String, Note> all) {
    var out = new ArrayList<String>(all.size());
    all.forEach((message, note) -> {
      String place =
          note.position() < 0 ? "" : " (" + ParseException.place(query, note.position()) + ")";
      out.add(message + note.suffix() + place);
    });
    return out;
  }
}
