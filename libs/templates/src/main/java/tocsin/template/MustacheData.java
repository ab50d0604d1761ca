package tocsin.template;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;

/// The data of a Mustache template: the webhook payload, plus the flags, filtered lists, counts and
/// label pairs that a language without functions needs.
final class MustacheData {
  private MustacheData() {}

  /// Extends the payload, or one of its alerts.
  static Map<Object, Object> of(Map<?, ?> fields) {
    var data = new HashMap<Object, Object>(fields);
    data.put("isFiring", "firing".equals(fields.get("status")));
    data.put("isResolved", "resolved".equals(fields.get("status")));
    fields.forEach((name, value) -> {
      if (value instanceof Labels labels) {
        data.put(name, labels.toMap());
        data.put(name + "Pairs", pairs(labels));
      }
    });
    if (fields.get("alerts") instanceof List<?> plain) {
      List<Map<Object, Object>> alerts = plain.stream().map(each -> of((Map<?, ?>) each)).toList();
      List<?> firing = with(alerts, "firing");
      List<?> resolved = with(alerts, "resolved");
      data.put("alerts", alerts);
      data.put("firing", firing);
      data.put("resolved", resolved);
      data.put("numFiring", firing.size());
      data.put("numResolved", resolved.size());
    }
    return data;
  }

  /// Looks up a name such as `labels.service.name`, whose last part can have dots itself.
  static @Nullable Object find(@Nullable Object scope, String name) {
    if (!(scope instanceof Map<?, ?> map)) {
      return null;
    }
    int dot = name.indexOf('.');
    return dot < 0 || map.containsKey(name)
        ? map.get(name)
        : find(map.get(name.substring(0, dot)), name.substring(dot + 1));
  }

  private static List<?> with(List<Map<Object, Object>> alerts, String status) {
    return alerts.stream().filter(alert -> status.equals(alert.get("status"))).toList();
  }

  private static List<Map<String, String>> pairs(Labels labels) {
    var pairs = new ArrayList<Map<String, String>>();
    labels.forEachLabel((key, value) -> pairs.add(Map.of("name", key, "value", value)));
    return pairs;
  }
}
