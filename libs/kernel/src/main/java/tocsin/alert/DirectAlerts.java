package tocsin.alert;

import java.util.List;
import tocsin.labels.Labels;

/// The alerts that Tocsin addresses to one receiver: a page by hand, and the list for a handoff.
/// Each has a route and a group of its own, outside the routing tree, and nothing mutes it.
public final class DirectAlerts {
  public static final String PAGE = "TocsinPage";
  public static final String HANDOFF = "TocsinHandoff";

  /// The label that names the receiver.
  public static final String RECEIVER = "tocsin_receiver";

  private static final String HANDOFF_KEY = "{}/{alertname=\"" + HANDOFF + "\"," + RECEIVER + "=";

  private DirectAlerts() {}

  public static boolean isDirect(Labels alert) {
    return alert.has(RECEIVER) && List.of(PAGE, HANDOFF).contains(alert.get(Labels.ALERT_NAME));
  }

  public static boolean isPage(Labels alert) {
    return isDirect(alert) && alert.get(Labels.ALERT_NAME).equals(PAGE);
  }

  /// Whether a group is one message, without steps, a fallback or a resolution.
  public static boolean isHandoff(String groupKey) {
    return groupKey.startsWith(HANDOFF_KEY);
  }

  /// The labels of an alert from a sender or a rule, which must not choose their receiver.
  public static Labels routed(Labels alert) {
    return isDirect(alert) ? alert.without(List.of(RECEIVER)) : alert;
  }

  /// The same for whole alerts.
  public static List<Alert> routed(List<Alert> alerts) {
    return alerts.stream().noneMatch(alert -> isDirect(alert.labels()))
        ? alerts
        : alerts.stream().map(alert -> alert.labelled(routed(alert.labels()))).toList();
  }
}
