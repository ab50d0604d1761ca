package tocsin.server.ui.alerts;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.alert.Severity;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Note;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.GroupView;

/// All alerts at one time.
///
/// @param alerts each alert once. It has one state in all its groups: firing, if any of its routes
///   is not muted
/// @param silenceNames the author and comment of each silence that mutes an alert, by ID
public record Snapshot(
    Instant at,
    List<NotificationGroup> groups,
    List<ListedAlert> alerts,
    Map<Fingerprint, ListedAlert> byFingerprint,
    Set<String> alertNames,
    Map<String, String> silenceNames,
    List<Note> notes) {
  /// A group as the routing tree forms it.
  public record NotificationGroup(Labels labels, String receiver, List<ListedAlert> alerts) {}

  static Snapshot of(
      Instant at,
      List<GroupView> views,
      Map<Fingerprint, Acknowledgement> acks,
      Map<String, String> silenceNames,
      List<Note> notes) {
    var alerts = new ArrayList<ListedAlert>();
    var byFingerprint = new HashMap<Fingerprint, ListedAlert>();
    var names = new HashSet<String>();
    for (AlertView view : leastMuted(views)) {
      Fingerprint fingerprint = view.alert().fingerprint();
      var alert =
          new ListedAlert(
              alerts.size(),
              view,
              DisplayState.of(view.status()),
              Severity.of(view.alert().labels()),
              Severity.rank(view.alert().labels().get("severity")),
              view.alert().startsAt(),
              Optional.ofNullable(acks.get(fingerprint)));
      alerts.add(alert);
      byFingerprint.put(fingerprint, alert);
      names.add(view.alert().name());
    }
    var groups = new ArrayList<NotificationGroup>();
    for (GroupView group : views) {
      List<ListedAlert> members =
          group.alerts().stream()
              .map(view -> requireNonNull(byFingerprint.get(view.alert().fingerprint())))
              .toList();
      groups.add(new NotificationGroup(group.labels(), group.receiver(), members));
    }
    return new Snapshot(at, groups, alerts, byFingerprint, names, silenceNames, notes);
  }

  /// Each alert once: as a route has it that can notify, or else as its first route has it.
  private static Collection<AlertView> leastMuted(List<GroupView> groups) {
    var chosen = new LinkedHashMap<Fingerprint, AlertView>();
    for (GroupView group : groups) {
      for (AlertView view : group.alerts()) {
        chosen.merge(
            view.alert().fingerprint(),
            view,
            (first, later) -> DisplayState.of(later.status()).isSuppressed() ? first : later);
      }
    }
    return chosen.values();
  }

  /// The latest note on any of some alerts, or an empty text.
  String latestNote(List<ListedAlert> among) {
    Set<Fingerprint> ids =
        among.stream().map(each -> each.alert().fingerprint()).collect(Collectors.toSet());
    return notes.reversed().stream()
        .filter(note -> note.among(ids).findAny().isPresent())
        .findFirst()
        .map(Note::words)
        .orElse("");
  }

  /// Empty if the alert is not firing or the text is not a fingerprint.
  public Optional<ListedAlert> find(String fingerprint) {
    return parseFingerprint(fingerprint).map(byFingerprint::get);
  }

  static Optional<Fingerprint> parseFingerprint(String text) {
    return Optional.of(text)
        .filter(each -> each.matches("[0-9a-fA-F]{16}"))
        .map(Fingerprint::parse);
  }
}
