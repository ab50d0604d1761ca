package tocsin.server.api.tocsin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Note;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.server.api.alertmanager.FakeAlerting;

/// Acknowledgements that are kept as given, for tests of API and pages.
public final class FakeAckService implements AckService {
  private final FakeAlerting alerting;
  private final Map<Fingerprint, Acknowledged> known = new LinkedHashMap<>();

  /// Acknowledgements of these alerts.
  public FakeAckService(FakeAlerting alerting) {
    this.alerting = alerting;
  }

  @Override
  public List<Acknowledged> acknowledged() {
    return List.copyOf(known.values());
  }

  @Override
  public Optional<Alert> firing(Fingerprint id) {
    return alerting.alerts.stream().filter(each -> each.fingerprint().equals(id)).findFirst();
  }

  @Override
  public Optional<Acknowledged> acknowledge(Fingerprint id, Word word) {
    firing(id).ifPresent(found -> known.put(id, new Acknowledged(found, ack(found, word))));
    return Optional.ofNullable(known.get(id));
  }

  @Override
  public List<Fingerprint> withGroups(List<Fingerprint> alerts) {
    return alerts;
  }

  @Override
  public Taken take(List<Fingerprint> alerts, Word word) {
    List<Acknowledged> kept = alerts.stream().filter(known::containsKey).map(known::get).toList();
    return new Taken(
        alerts.stream()
            .filter(id -> !known.containsKey(id))
            .flatMap(id -> acknowledge(id, word).stream())
            .toList(),
        kept);
  }

  @Override
  public Optional<Note> note(List<Fingerprint> alerts, String by, String text) {
    return Optional.empty();
  }

  @Override
  public List<Note> notes() {
    return List.of();
  }

  private static Acknowledgement ack(Alert alert, Word word) {
    return new Acknowledgement(
        alert.startsAt(),
        0,
        word.by(),
        word.comment(),
        FakeAlerting.NOW,
        FakeAlerting.NOW.plus(word.length()),
        false);
  }

  @Override
  public List<Alert> resolve(Predicate<Labels> selected, String by) {
    List<Alert> ended =
        alerting.alerts.stream()
            .filter(each -> EventLabels.isEvent(each.labels()) && selected.test(each.labels()))
            .toList();
    alerting.alerts.removeAll(ended);
    return ended;
  }

  @Override
  public boolean unacknowledge(Fingerprint alert, String by) {
    return known.remove(alert) != null;
  }
}
