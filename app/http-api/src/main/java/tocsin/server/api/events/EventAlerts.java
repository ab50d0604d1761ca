package tocsin.server.api.events;

import com.google.common.collect.Maps;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool.Description;
import tocsin.alert.DirectAlerts;
import tocsin.alert.Severity;
import tocsin.duration.Instants;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.oncall.EventSender;
import tocsin.server.api.alertmanager.AlertBounds;
import tocsin.server.api.alertmanager.AlertFilter;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.tocsin.AckService;

/// Opens, updates and ends the alerts of event senders. They are ordinary alerts with a distant
/// end, so nothing else is stored. The last line of the description says how an alert will end, or
/// has ended.
///
/// Methods return once the change is durable, and throw [IllegalArgumentException] for an alert
/// that is too large.
public record EventAlerts(Alerting alerting, AckService acks, AlertBounds bounds) {
  private static final String DESCRIPTION = "description";
  private static final String SEVERITY = "severity";
  private static final String EXPIRY = "Without a further event, this expires at ";

  /// Opens or updates the alert of a key. A worse severity replaces it with another, which pages.
  void trigger(EventSender sender, String key, Description event) throws InterruptedException {
    Labels labels = own(sender, event.labels().with(EventSender.DEDUP_KEY, key));
    List<Alert> open = open(sender, key);
    Optional<Alert> continued =
        open.stream()
            .filter(each -> rank(each.labels()) <= rank(labels))
            .min(Comparator.comparingInt(each -> rank(each.labels())));
    put(
        List.of(
            firing(
                sender,
                continued.map(Alert::labels).orElse(labels),
                event,
                continued.map(Alert::startsAt))));
    // Only now, so that a refusal of the new alert leaves the old one firing.
    if (continued.isEmpty()) {
      end(open, "Replaced by an alert with the severity " + labels.get(SEVERITY) + ".");
    }
  }

  /// An acknowledgement by a person stays.
  void acknowledge(EventSender sender, String key) throws InterruptedException {
    Set<Fingerprint> taken =
        acks.acknowledged().stream()
            .map(each -> each.alert().fingerprint())
            .collect(Collectors.toSet());
    for (Alert alert : open(sender, key)) {
      if (!taken.contains(alert.fingerprint())) {
        acks.acknowledge(
            alert.fingerprint(), new AckService.Word(sender.name(), "", Acknowledgements.STANDARD));
      }
    }
  }

  void resolve(EventSender sender, String key) throws InterruptedException {
    end(open(sender, key), "Resolved by its sender.");
  }

  /// Applies a webhook's alerts, which their labels name.
  void report(EventSender sender, List<Description> firing, List<Labels> resolved)
      throws InterruptedException {
    Map<Labels, Alert> open =
        Maps.uniqueIndex(
            open(List.of(Matcher.equal(EventSender.LABEL, sender.name()))), Alert::labels);
    var alerts = new ArrayList<Alert>();
    for (Description event : firing) {
      Labels labels = own(sender, event.labels());
      alerts.add(
          firing(
              sender, labels, event, Optional.ofNullable(open.get(labels)).map(Alert::startsAt)));
    }
    // The sender's labels may make two of its alerts one, which fires while either does.
    Set<Labels> ended =
        resolved.stream()
            .map(each -> own(sender, each))
            .collect(Collectors.toCollection(HashSet::new));
    alerts.forEach(alert -> ended.remove(alert.labels()));
    end(ended.stream().map(open::get).filter(Objects::nonNull).toList(), "Resolved by its sender.");
    put(alerts);
  }

  /// Whether a person may end an alert, because no sender would refresh it.
  public static boolean isEvent(Labels alert) {
    return alert.has(EventSender.LABEL);
  }

  /// Ends an alert in the scope of the request. Empty unless it is a firing alert of a sender.
  public Optional<Alert> resolveByHand(Fingerprint id, String author) throws InterruptedException {
    Optional<Alert> alert = acks.firing(id).filter(each -> isEvent(each.labels()));
    end(alert.stream().toList(), "Resolved by " + (author.isEmpty() ? "a person" : author) + ".");
    return alert;
  }

  private Labels own(EventSender sender, Labels sent) {
    var labels = new HashMap<>(sent.toMap());
    labels.putIfAbsent(Labels.ALERT_NAME, sender.name());
    labels.putAll(sender.labels().toMap());
    return alerting.admission().labels().apply(DirectAlerts.routed(Labels.of(labels)));
  }

  private static int rank(Labels labels) {
    return Severity.rank(labels.get(SEVERITY));
  }

  private List<Alert> open(EventSender sender, String key) throws InterruptedException {
    return open(
        List.of(
            Matcher.equal(EventSender.LABEL, sender.name()),
            Matcher.equal(EventSender.DEDUP_KEY, key)));
  }

  private List<Alert> open(List<Matcher> matchers) throws InterruptedException {
    var filter =
        new AlertFilter(
            labels -> Matcher.all(matchers, labels), matchers, _ -> true, true, true, true, true);
    return alerting.alerts(filter).rest().stream().map(Alerting.AlertView::alert).toList();
  }

  private Alert firing(
      EventSender sender, Labels labels, Description event, Optional<Instant> start) {
    Instant now = alerting.now();
    Instant expiry = now.plus(sender.timeout());
    Labels annotations =
        noted(event.annotations(), EXPIRY + expiry.truncatedTo(ChronoUnit.SECONDS) + ".");
    return new Alert(
        bounds.fit(new Description(labels, annotations, event.generatorUrl())),
        start.filter(now::isAfter).orElse(now),
        expiry,
        now,
        true);
  }

  private void end(List<Alert> open, String reason) throws InterruptedException {
    Instant now = alerting.now();
    put(
        open.stream()
            .map(alert ->
                new Alert(
                    bounds.fit(
                        new Description(
                            alert.labels(),
                            noted(alert.annotations(), reason),
                            alert.generatorUrl())),
                    Instants.earlier(alert.startsAt(), now),
                    now,
                    now,
                    false))
            .toList());
  }

  private static Labels noted(Labels annotations, String sentence) {
    String text =
        annotations.get(DESCRIPTION).replaceFirst(Pattern.quote(EXPIRY) + ".*\\z", "").strip();
    return annotations.with(DESCRIPTION, (text + "\n" + sentence).strip());
  }

  private void put(List<Alert> alerts) throws InterruptedException {
    if (!alerts.isEmpty() && alerting.put(alerts) > 0) {
      throw new EventRefusal(429, "a limit on the number of alerts is reached; try again later");
    }
  }
}
