package tocsin.twilio;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.integration.TextLimit;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.receipt.Urgency;

/// What a call or SMS says unless `text` is set: the most urgent alert, where it is, and the names
/// of the others that a key or a reply will acknowledge.
final class DefaultText {
  /// The opening. It is short enough to be spoken, and also suits a call for many groups.
  static final String TEMPLATE =
      """
      {{ $alerts := .Alerts.Firing }}{{ if $alerts }}Firing{{ else }}{{ $alerts = .Alerts }}Resolved{{ end }}: \
      {{ with index $alerts 0 }}{{ .Labels.alertname }}{{ with .Annotations.summary }}, {{ . }}{{ end }}{{ end }}\
      {{ if gt (len $alerts) 1 }}. {{ len $alerts }} alerts in all{{ end }}.\
      """;

  /// With these limits, the details leave room for the opening of a call.
  private static final int MAX_NAMES = 5;

  private static final TextLimit NAME = new TextLimit(60, TextLimit.Unit.UTF16);

  private final SendRequest request;

  /// Those that need the recipient first, and the most severe of them at the front.
  private final List<Alert> firing;

  DefaultText(SendRequest request) {
    this.request = request;
    Notification notification = request.notification();
    this.firing =
        notification.alerts().stream()
            .filter(alert -> !alert.isResolved(notification.now()))
            .sorted(
                Comparator.comparing((Alert alert) -> !request.urgency(alert).wakes())
                    .thenComparing(alert -> request.urgency(alert) == Urgency.ACKNOWLEDGED)
                    .thenComparingInt(alert -> Severity.rank(alert.labels().get("severity")))
                    .thenComparing(request::urgency))
            .toList();
  }

  /// The notification for [#TEMPLATE].
  Notification ordered() {
    Notification notification = request.notification();
    return firing.isEmpty() ? notification : notification.with(firing);
  }

  /// The sentences that follow the opening, each after a space.
  String details(String opening) {
    if (firing.isEmpty()) {
      return "";
    }
    List<String> names =
        firing.stream()
            .filter(alert -> request.urgency(alert) != Urgency.ACKNOWLEDGED)
            .map(DefaultText::name)
            .distinct()
            .toList();
    return place(opening)
        + (names.isEmpty() ? " Already acknowledged." : others(names.subList(1, names.size())));
  }

  /// The first alert's instance, or else its group, unless the opening has it.
  private String place(String opening) {
    String instance = firing.getFirst().labels().get("instance");
    Labels labels =
        instance.isEmpty() ? request.notification().groupLabels() : Labels.of("instance", instance);
    var missing = new ArrayList<String>();
    for (int i = 0; i < labels.size(); i++) {
      if (!opening.contains(labels.value(i))) {
        missing.add(labels.name(i) + " " + labels.value(i));
      }
    }
    return missing.isEmpty()
        ? ""
        : (firing.size() == 1 ? " On " : " The first is on ")
            + NAME.cut(String.join(", ", missing))
            + ".";
  }

  private static String others(List<String> names) {
    if (names.isEmpty()) {
      return "";
    }
    int more = names.size() - MAX_NAMES;
    return " Also: "
        + String.join(", ", names.stream().limit(MAX_NAMES).map(NAME::cut).toList())
        + (more > 0 ? " and " + more + " more." : ".");
  }

  private static String name(Alert alert) {
    String name = alert.title();
    return name.isEmpty() ? alert.labels().toString() : name;
  }
}
