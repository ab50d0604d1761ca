package tocsin.server.ui.alerts;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Labels;
import tocsin.pipeline.AlertView;

/// An alert, with what filtering and sorting need.
///
/// @param index identifies the alert within its snapshot
public record ListedAlert(
    int index,
    AlertView view,
    DisplayState state,
    Severity severity,
    int severityRank,
    Instant startsAt,
    Optional<Acknowledgement> ack) {
  /// Ignores acknowledgements, so that a row stays in place when it is acknowledged.
  static final Comparator<ListedAlert> URGENCY =
      Comparator.comparing((ListedAlert each) -> each.state().isSuppressed())
          .thenComparingInt(ListedAlert::severityRank)
          .thenComparing(ListedAlert::startsAt, Comparator.reverseOrder());

  static final Comparator<ListedAlert> URGENT_FIRST = URGENCY.thenComparing(ListedAlert::labels);

  public Alert alert() {
    return view.alert();
  }

  public Labels labels() {
    return view.alert().labels();
  }

  /// Whether it can still notify, and nobody has acknowledged it.
  boolean awaitsAck() {
    return ack.isEmpty() && !state.isSuppressed();
  }

  /// Keeps the first occurrence of each alert.
  static List<ListedAlert> distinct(Stream<ListedAlert> alerts) {
    var distinct = new LinkedHashMap<Integer, ListedAlert>();
    alerts.forEachOrdered(alert -> distinct.putIfAbsent(alert.index(), alert));
    return new ArrayList<>(distinct.values());
  }

  /// The labels that all the alerts share. The list must not be empty.
  static Labels commonLabels(List<ListedAlert> alerts) {
    Labels first = alerts.getFirst().labels();
    return first.filter(name -> {
      String value = first.get(name);
      return alerts.stream().allMatch(each -> each.labels().get(name).equals(value));
    });
  }

  /// When the newest acknowledgement of some alerts was made, in milliseconds; 0 without one.
  static long newestAck(List<ListedAlert> alerts) {
    return alerts.stream()
        .flatMap(each -> each.ack().stream())
        .mapToLong(ack -> ack.at().toEpochMilli())
        .max()
        .orElse(0);
  }
}
