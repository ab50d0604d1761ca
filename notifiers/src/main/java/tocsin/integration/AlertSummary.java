package tocsin.integration;

import java.util.Comparator;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.notify.Notification;
import tocsin.template.TemplateData;

/// Describes a notification without templates: status, alert names and a link.
record AlertSummary(Notification notification, String externalUrl) {
  /// For example `[FIRING:25] DiskFull, NodeDown`. Firing alerts come first.
  String headline() {
    long firing = notification.alerts().stream().filter(alert -> !isResolved(alert)).count();
    String names =
        notification.alerts().stream()
            .sorted(Comparator.comparing(this::isResolved))
            .map(AlertSummary::name)
            .distinct()
            .collect(Collectors.joining(", "));
    return (firing > 0 ? "[FIRING:" + firing + "] " : "[RESOLVED] ") + Cut.toOneLine(names);
  }

  private boolean isResolved(Alert alert) {
    return alert.isResolved(notification.now());
  }

  private static String name(Alert alert) {
    String name = alert.title();
    return name.isEmpty() ? alert.labels().toString() : name;
  }

  /// The headline and the link, escaped and within a limit. Names are shortened first.
  String within(TextLimit limit, Markup markup) {
    String link =
        "\n"
            + markup.escape(
                externalUrl
                    + "/#/alerts?receiver="
                    + Urls.encoded(TemplateData.quotedReceiver(notification.receiver())));
    String suffix = limit.length(link) <= limit.max() / 2 ? link : "";
    return markup.cut(markup.escape(headline()), limit.minus(suffix)) + suffix;
  }
}
