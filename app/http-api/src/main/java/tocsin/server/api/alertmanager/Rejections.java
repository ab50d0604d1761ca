package tocsin.server.api.alertmanager;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.reason.Reason;
import tocsin.server.api.alertmanager.AlertBounds.Bound;
import tocsin.server.api.alertmanager.AlertBounds.Excess;

/// The reasons for rejecting alerts of one request, in order. Their number and length are limited.
final class Rejections {
  private static final int LINES = 20;
  private static final int CHARS = 1_000;

  private final List<String> lines = new ArrayList<>();
  private final Map<Bound, Integer> oversized = new EnumMap<>(Bound.class);
  private final Listener listener;
  private int count;

  /// Receives each rejection, with the labels of its alert.
  interface Listener {
    void rejected(Reason reason, Labels alert, String message);
  }

  Rejections(Listener listener) {
    this.listener = listener;
  }

  void invalid(Labels alert, String reason) {
    listener.rejected(Reason.ALERT_INVALID, alert, reason);
    add(reason);
  }

  private void add(String reason) {
    count++;
    if (lines.size() < LINES) {
      lines.add(Excerpts.cut(reason, CHARS));
    }
  }

  /// Records an oversized alert, with its position in the request.
  void oversized(int index, Labels alert, Excess excess) {
    oversized.merge(excess.bound(), 1, Integer::sum);
    listener.rejected(Reason.ALERT_TOO_LARGE, alert, excess.message());
    add("alert %d %s: %s".formatted(index, Excerpts.labels(alert), excess.message()));
  }

  int count() {
    return count;
  }

  /// The number of alerts that exceeded each limit.
  Map<Bound, Integer> oversized() {
    return oversized;
  }

  /// One line for each reason, then the number of omitted reasons.
  List<String> lines() {
    var all = new ArrayList<>(lines);
    if (count > lines.size()) {
      all.add("%d more alerts rejected".formatted(count - lines.size()));
    }
    return all;
  }

  /// The message for alerts that a capacity limit rejected.
  ///
  /// @param teamLimits the limits of teams that the request has reached
  static String overCapacity(int rejected, List<Alert> posted, List<String> teamLimits) {
    if (!teamLimits.isEmpty()) {
      return "%d of %d alerts rejected: %s. Known alerts were updated"
          .formatted(rejected, posted.size(), Excerpts.cut(String.join("; ", teamLimits), CHARS));
    }
    var counts = new TreeMap<String, Integer>();
    posted.forEach(alert -> counts.merge(alert.name(), 1, Integer::sum));
    String name = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    return "%d of %d alerts rejected by --alerts.limit, --alerts.per-alertname-limit or the memory budget; try again later. Known alerts were updated. The most frequent name in the request is %s"
        .formatted(rejected, posted.size(), Excerpts.cut(name, CHARS));
  }
}
