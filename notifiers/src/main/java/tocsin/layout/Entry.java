package tocsin.layout;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.alert.Places;
import tocsin.alert.Severity;
import tocsin.duration.DurationText;
import tocsin.integration.CommonLabels;
import tocsin.labels.Labels;
import tocsin.labels.NaturalOrder;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.receipt.Urgency;

/// One alert of a message.
///
/// @param labels those that a reader needs
/// @param rank lower for a more severe alert
/// @param sortKey its place, and then its labels
record Entry(
    Alert alert, Change change, boolean isAcknowledged, Labels labels, int rank, String sortKey) {
  private static final Comparator<Entry> WORST_FIRST =
      Comparator.comparing(Entry::isResolved)
          .thenComparingInt(Entry::rank)
          .thenComparing(Entry::change)
          .thenComparing(Entry::name, NaturalOrder::compare)
          .thenComparing(Entry::sortKey, NaturalOrder::compare);

  /// What has happened to an alert since the last message.
  enum Change {
    NEW,
    STILL_FIRING,
    RESOLVED
  }

  /// The alerts of a notification: the firing ones from the worst down, and then the others.
  static List<Entry> of(SendRequest request) {
    Notification notification = request.notification();
    List<Alert> alerts = notification.alerts();
    List<Labels> needed = alerts.stream().map(Alert::labels).map(Places::withoutExporter).toList();
    Map<Labels, Long> copies =
        needed.stream().collect(Collectors.groupingBy(each -> each, Collectors.counting()));
    var entries = new ArrayList<Entry>();
    for (int i = 0; i < alerts.size(); i++) {
      Alert alert = alerts.get(i);
      // Two alerts may differ in nothing but their exporter.
      Labels labels = copies.getOrDefault(needed.get(i), 1L) == 1 ? needed.get(i) : alert.labels();
      Urgency urgency = request.urgency(alert);
      Change firing = urgency == Urgency.NEW ? Change.NEW : Change.STILL_FIRING;
      boolean isResolved = alert.isResolved(notification.now());
      entries.add(
          new Entry(
              alert,
              isResolved ? Change.RESOLVED : firing,
              !isResolved && urgency == Urgency.ACKNOWLEDGED,
              labels,
              Severity.rank(labels.get("severity")),
              Lines.place(labels) + " " + labels));
    }
    entries.sort(WORST_FIRST);
    return entries;
  }

  /// The labels that all the entries have.
  static Labels sharedLabels(List<Entry> entries) {
    return CommonLabels.of(entries.stream().map(Entry::labels).toList());
  }

  String name() {
    return alert.name();
  }

  String title() {
    return alert.title();
  }

  boolean isResolved() {
    return change == Change.RESOLVED;
  }

  /// Equal for the alerts that one list can hold.
  List<Object> kind() {
    return List.of(change, name(), labels.get("severity"));
  }

  Labels labelsBeyond(Labels shared) {
    return labels.filter(name -> !shared.has(name));
  }

  Message.Tone tone() {
    if (isResolved()) {
      return Message.Tone.RESOLVED;
    }
    return switch (Severity.of(labels)) {
      case CRITICAL, OTHER -> Message.Tone.CRITICAL;
      case WARNING -> Message.Tone.WARNING;
      case INFO -> Message.Tone.INFO;
    };
  }

  /// How long it has fired, such as `12m`.
  String duration(Instant now) {
    Instant end = isResolved() ? alert.endsAt() : now;
    var length =
        Duration.ofSeconds(Math.max(0, end.getEpochSecond() - alert.startsAt().getEpochSecond()));
    if (length.toMinutes() > 0) {
      length = length.truncatedTo(length.toDays() > 0 ? ChronoUnit.HOURS : ChronoUnit.MINUTES);
    }
    return DurationText.format(length);
  }
}
