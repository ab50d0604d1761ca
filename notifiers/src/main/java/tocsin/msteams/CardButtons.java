package tocsin.msteams;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.integration.AlertReference;
import tocsin.integration.Settings;
import tocsin.net.WebUrl;
import tocsin.notify.Notification;

/// The buttons that `action_links` adds to a card with firing alerts.
///
/// @param externalUrl empty if cards have no buttons
record CardButtons(Optional<String> externalUrl) {
  private static final int MAX_RUNBOOK_LENGTH = 2_000;

  /// A button that opens a page.
  record Button(String title, String url) {}

  static CardButtons read(Settings settings) {
    return new CardButtons(
        settings.flag("action_links")
            ? Optional.of(settings.defaults().externalUrl())
            : Optional.empty());
  }

  List<Button> of(Notification notification) {
    if (externalUrl.isEmpty()) {
      return List.of();
    }
    var buttons = new ArrayList<Button>();
    runbook(notification).ifPresent(url -> buttons.add(new Button("Runbook", url)));
    AlertReference.of(notification)
        .ifPresent(alerts -> {
          buttons.add(new Button("Acknowledge", alerts.acknowledgeUrl(externalUrl.get())));
          buttons.add(new Button("Silence", alerts.silenceUrl(externalUrl.get())));
        });
    return buttons;
  }

  /// The runbook that all firing alerts share. Teams may refuse a card with an invalid URL.
  private static Optional<String> runbook(Notification notification) {
    List<String> urls =
        notification.alerts().stream()
            .filter(alert -> !alert.isResolved(notification.now()))
            .map(Alert::annotations)
            .map(annotations -> annotations.get("runbook_url").strip())
            .distinct()
            .toList();
    if (urls.size() != 1 || WebUrl.problem(urls.getFirst()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(WebUrl.http(urls.getFirst()).toASCIIString())
        .filter(url -> url.length() <= MAX_RUNBOOK_LENGTH);
  }
}
