package tocsin.server.ui.alerts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tocsin.labels.Labels;

/// The listed alerts that share the grouping labels.
final class AlertGroup {
  static final Comparator<AlertGroup> URGENT_FIRST =
      Comparator.comparing(AlertGroup::mostUrgent, ListedAlert.URGENT_FIRST)
          .thenComparing(AlertGroup::labels);

  private final Labels labels;
  private final List<ListedAlert> alerts = new ArrayList<>(1);
  private final List<String> receivers = new ArrayList<>(1);
  private ListedAlert mostUrgent;

  AlertGroup(Labels labels, ListedAlert first) {
    this.labels = labels;
    this.mostUrgent = first;
  }

  void add(ListedAlert alert, String receiver, boolean duplicate) {
    if (!duplicate) {
      alerts.add(alert);
    }
    if (!receivers.contains(receiver)) {
      receivers.add(receiver);
    }
    if (ListedAlert.URGENCY.compare(alert, mostUrgent) < 0) {
      mostUrgent = alert;
    }
  }

  String id() {
    return labels.fingerprint().toString();
  }

  Labels labels() {
    return labels;
  }

  List<ListedAlert> alerts() {
    return alerts;
  }

  List<String> receivers() {
    return receivers;
  }

  ListedAlert mostUrgent() {
    return mostUrgent;
  }
}
