package tocsin.silence;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tocsin.alert.Announcements;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// The labels that identify an alert about a silence.

public final class NoticeLabels {
  static final String CREATED = Announcements.SILENCE_CREATED;
  static final String EXPIRING = Announcements.SILENCE_EXPIRING;
  private static final String SILENCE_ID = "silence_id";
  private static final String CREATED_BY = "created_by";

  /// The names that the configuration cannot set.
  public static final Set<String> RESERVED = Set.of(Labels.ALERT_NAME, SILENCE_ID, CREATED_BY);

  private NoticeLabels() {}

  static Labels of(String alertName, Silence silence, NoticeSettings settings) {
    var labels = new HashMap<>(Map.of("severity", "info"));
    labels.putAll(settings.labels().toMap());
    for (Matcher matcher : silence.matchers()) {
      if (matcher.type() == MatchType.EQUAL && settings.copyLabels().contains(matcher.name())) {
        labels.put(matcher.name(), matcher.value());
      }
    }
    labels.put(Labels.ALERT_NAME, alertName);
    labels.put(SILENCE_ID, silence.id());
    labels.put(CREATED_BY, silence.createdBy());
    return Labels.of(labels);
  }

  static boolean isNotice(Labels alert) {
    String name = alert.get(Labels.ALERT_NAME);
    return name.equals(CREATED) || name.equals(EXPIRING);
  }

  /// A notice is muted only by another silence that names it. A broad silence would otherwise hide
  /// its own creation.
  static boolean isExempt(Labels alert, Silence silence) {
    return isNotice(alert)
        && (alert.get(SILENCE_ID).equals(silence.id())
            || silence.matchers().stream()
                .noneMatch(matcher ->
                    matcher.name().equals(Labels.ALERT_NAME) && !matcher.onlyValues().isEmpty()));
  }
}
