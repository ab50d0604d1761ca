package tocsin.alerts;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;

/// The versions of one alert, by source. The common case of one source needs no map.
class AlertVersions {
  private String source = "";
  private @Nullable Alert merged;
  private @Nullable Map<String, Alert> several;

  /// Sets a source's version.
  final void set(String from, Alert alert, Instant now) {
    if (several != null) {
      several.put(from, alert);
      merged = AlertMerge.of(several.values(), now);
    } else if (merged == null || from.equals(source)) {
      source = from;
      merged = alert;
    } else {
      several = new HashMap<>(Map.of(source, merged, from, alert));
      merged = AlertMerge.of(several.values(), now);
    }
  }

  /// Removes a source's version.
  final void remove(String from, Instant now) {
    if (several != null) {
      several.remove(from);
      merged = several.isEmpty() ? null : AlertMerge.of(several.values(), now);
    } else if (from.equals(source)) {
      merged = null;
    }
  }

  /// Whether a version that another source has left behind would change the times of this one,
  /// whose writer has merged it already. Each is judged alone, because a concurrent write can
  /// replace those in between.
  final boolean wouldAlter(String from, Alert version, Instant now) {
    if (several == null) {
      return !from.equals(source) && alters(merged(), version, now);
    }
    return several.entrySet().stream()
        .anyMatch(other -> !from.equals(other.getKey()) && alters(other.getValue(), version, now));
  }

  private static boolean alters(Alert other, Alert version, Instant now) {
    Alert result = AlertMerge.of(List.of(other, version), now);
    return !result.startsAt().equals(version.startsAt())
        || !result.endsAt().equals(version.endsAt())
        || !result.updatedAt().equals(version.updatedAt());
  }

  /// The sources that have a version.
  final List<String> sources() {
    if (several != null) {
      return several.keySet().stream().sorted().toList();
    }
    return merged == null ? List.of() : List.of(source);
  }

  final boolean isEmpty() {
    return merged == null;
  }

  /// The merge of all versions; there must be at least one.
  final Alert merged() {
    if (merged == null) {
      throw new IllegalStateException("the alert has no version");
    }
    return merged;
  }
}
