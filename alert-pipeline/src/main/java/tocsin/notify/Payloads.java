package tocsin.notify;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;
import tocsin.notify.plan.SendReason;

/// Builds the [Notification] for a plan or a digest.
final class Payloads {
  private Payloads() {}

  static Notification of(
      LogKey key,
      Flush flush,
      Plan.Send plan,
      boolean sendResolved,
      Optional<LogEntry> last,
      Notifications.Rules rules) {
    Selection selection = plan.selection();
    List<Alert> alerts =
        annotated(
            sendResolved ? selection.alerts() : selection.firingAlerts(),
            rules.responses().annotations(flush));
    Map<String, String> data =
        plan.reason() == SendReason.FIRST
            ? Map.of()
            : last.map(LogEntry::receiverData).orElse(Map.of());
    String idempotencyKey = idempotencyKey(key, selection, last);
    Function<Labels, Notification> labeled =
        routeLabels ->
            new Notification(
                flush.key(),
                key.receiver(),
                flush.groupLabels(),
                routeLabels,
                alerts,
                plan.reason().text(),
                selection.at(),
                data,
                idempotencyKey);
    return labeled.apply(
        rules.routeLabels().render(flush.route().labels(), labeled.apply(Labels.EMPTY)));
  }

  private static List<Alert> annotated(List<Alert> alerts, Labels added) {
    if (added.isEmpty()) {
      return alerts;
    }
    return alerts.stream()
        .map(alert -> {
          var annotations = new HashMap<>(alert.annotations().toMap());
          annotations.putAll(added.toMap());
          return alert.annotated(Labels.of(annotations));
        })
        .toList();
  }

  /// Combines the notifications of several groups, with the firing alerts first.
  static Notification digest(List<Notification> parts, Instant now) {
    var keys = new TreeSet<String>();
    var firing = new LinkedHashMap<Fingerprint, Alert>();
    var resolved = new LinkedHashMap<Fingerprint, Alert>();
    for (Notification part : parts) {
      keys.add(part.idempotencyKey());
      for (Alert alert : part.alerts()) {
        (alert.isResolved(part.now()) ? resolved : firing).putIfAbsent(alert.fingerprint(), alert);
      }
    }
    // A late alert can be firing for one group and resolved for another.
    var alerts = new ArrayList<>(firing.values());
    alerts.addAll(resolved.values());
    String title = "digest of " + parts.size() + " groups";
    return new Notification(
        title,
        parts.getFirst().receiver(),
        Labels.EMPTY,
        Labels.EMPTY,
        alerts,
        title,
        now,
        Map.of(),
        sha256(String.join("", keys)));
  }

  /// Uses only replicated values, so that all members and all retries agree. Start times
  /// distinguish occurrences, and the time of the previous notification distinguishes repeats.
  private static String idempotencyKey(LogKey key, Selection selection, Optional<LogEntry> last) {
    var text = new StringBuilder(key.toString()).append('\n');
    last.ifPresent(entry -> text.append(entry.at().toEpochMilli()));
    for (Alert alert : selection.alerts()) {
      text.append(alert.isResolved(selection.at()) ? "\nr" : "\nf")
          .append(alert.labels().fingerprintBits())
          .append('@')
          .append(alert.startsAt().toEpochMilli());
    }
    return sha256(text.toString());
  }

  private static String sha256(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }
}
