package tocsin.server.member.services;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.integration.ProviderNotifier;
import tocsin.labels.Labels;
import tocsin.layout.Layout;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.outbox.IntegrationId;
import tocsin.server.member.services.PreviewService.Previewed;

/// Renders a receiver's messages as its first notification of some alerts.
final class MessagePreviews {
  private MessagePreviews() {}

  static List<Previewed> of(Receiver receiver, Notification about) throws InterruptedException {
    var previews = new ArrayList<Previewed>();
    for (Integration each : receiver.integrations()) {
      List<Alert> alerts =
          about.alerts().stream()
              .filter(alert -> each.sendResolved() || !alert.isResolved(about.now()))
              .toList();
      if (each.notifier() instanceof ProviderNotifier notifier
          && notifier.provider() instanceof Previewable provider) {
        Optional<Layout> layout = MessageProvider.of(notifier).flatMap(MessageProvider::layout);
        var notification =
            new Notification(
                about.groupKey(),
                receiver.name(),
                about.groupLabels(),
                about.routeLabels(),
                alerts.isEmpty() ? about.alerts() : alerts,
                about.reason(),
                about.now(),
                Map.of(),
                "");
        var problems = new LinkedHashSet<String>();
        Preview message =
            provider.preview(
                SendRequest.first(notification),
                notifier.previewRenderer(notification, problems::add));
        previews.add(
            new Previewed(
                new IntegrationId(receiver.name(), each.name(), each.index()),
                layout.isPresent() || !(provider instanceof MessageProvider),
                layout.flatMap(Layout::describeReplaced),
                message,
                List.copyOf(problems)));
      }
    }
    return previews;
  }

  /// Two firing alerts and a resolved one.
  static Notification example(Instant now) {
    Labels group = Labels.of(Labels.ALERT_NAME, "ExampleDiskFull");
    return new Notification(
        "{}:" + group,
        "",
        group,
        Labels.EMPTY,
        List.of(
            alert(group, "db1", now.minusSeconds(120), now.plusSeconds(300)),
            alert(group, "db2", now.minusSeconds(420), now.plusSeconds(300)),
            alert(group, "db3", now.minusSeconds(2_400), now)),
        "first notification",
        now,
        Map.of(),
        "");
  }

  private static Alert alert(Labels group, String host, Instant start, Instant end) {
    return new Alert(
        group.with("instance", host).with("severity", "critical").with("job", "node"),
        Labels.of(
            "summary",
            "A disk is almost full",
            "description",
            "The data volume of " + host + " has less than 5% free",
            "runbook_url",
            "https://runbooks.example.org/DiskFull"),
        start,
        end,
        start,
        "",
        false);
  }
}
