package tocsin.server.ui.alerts;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
/// @param alerts each alert once, as firing if any of its routes is not muted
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
    var groups = new ArrayList<NotificationGroup>();
    var alerts = new ArrayList<ListedAlert>();
    var byFingerprint = new HashMap<Fingerprint, ListedAlert>();
    var names = new HashSet<String>();
    for (GroupView group : views) {
      var members = new ArrayList<ListedAlert>(group.alerts().size());
      for (AlertView view : group.alerts()) {
        Fingerprint fingerprint = view.alert().fingerprint();
        ListedAlert known = byFingerprint.get(fingerprint);
        var alert =
            new ListedAlert(
                known == null ? alerts.size() : known.index(),
                view,
                DisplayState.of(view.status()),
                Severity.of(view.alert().labels()),
                Severity.rank(view.alert().labels().get("severity")),
                view.alert().startsAt(),
                Optional.ofNullable(acks.get(fingerprint)));
        members.add(alert);
        if (known == null) {
          alerts.add(alert);
          byFingerprint.put(fingerprint, alert);
          names.add(view.alert().name());
        } else {
          alerts.set(known.index(), known.orUnmuted(alert));
          byFingerprint.put(fingerprint, known.orUnmuted(alert));
        }
      }
      groups.add(new NotificationGroup(group.labels(), group.receiver(), members));
    }
    return new Snapshot(at, groups, alerts, byFingerprint, names, silenceNames, notes);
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
