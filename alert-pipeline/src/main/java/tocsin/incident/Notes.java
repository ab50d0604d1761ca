package tocsin.incident;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.history.Recorder;
import tocsin.incident.continuity.Continuity;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.replica.ReplicatedMap;

/// The notes of all members. Confined to the loop of its map.
public final class Notes {
  private static final int MAX_NOTES = 50_000;

  /// As many as an event of the history lists.
  private static final int MAX_ALERTS = 10_000;

  private final ReplicatedMap<String, Note> map;
  private final InstantSource clock;
  private final SetMultimap<Fingerprint, String> byAlert = HashMultimap.create();

  public Notes(ReplicatedMap<String, Note> map, InstantSource clock, Recorder history) {
    this.map = map;
    this.clock = clock;
    map.forEach(this::index);
    map.watch((id, before, after) -> {
      before.ifPresent(note -> note.alerts().forEach(alert -> byAlert.remove(alert, id)));
      after.ifPresent(note -> index(id, note));
      after.filter(_ -> before.isEmpty()).ifPresent(note -> history.add(note.event()));
    });
  }

  private void index(String id, Note note) {
    note.alerts().forEach(alert -> byAlert.put(alert, id));
  }

  /// Adds a note to some alerts, of which there is at least one. Completes when it is durable.
  ///
  /// @throws IllegalArgumentException if there are too many notes
  public CompletionStage<Note> add(String id, List<Alert> alerts, String by, String text) {
    if (map.size() >= MAX_NOTES) {
      throw new IllegalArgumentException(
          "there are already " + MAX_NOTES + " notes from the last 30 days");
    }
    List<Alert> listed = alerts.subList(0, Math.min(alerts.size(), MAX_ALERTS));
    Labels first = listed.getFirst().labels();
    var note =
        new Note(
            by,
            text,
            clock.instant(),
            listed.stream().map(Alert::startsAt).reduce(Instant.MIN, Instants::later),
            first.filter(name ->
                listed.stream().allMatch(each -> each.labels().get(name).equals(first.get(name)))),
            listed.stream().map(Alert::fingerprint).toList());
    return map.put(id, note).thenApply(_ -> note);
  }

  /// The notes on the current incidents of some alerts, oldest first.
  public List<Note> of(Collection<Alert> alerts) {
    if (byAlert.isEmpty()) {
      return List.of();
    }
    var found = new HashMap<String, Note>();
    for (Alert alert : alerts) {
      for (String id : byAlert.get(alert.fingerprint())) {
        map.get(id)
            .filter(note -> !Continuity.isNew(alert, note.episode(), Evidence.ACKNOWLEDGED))
            .ifPresent(note -> found.put(id, note));
      }
    }
    return found.values().stream().sorted(Comparator.comparing(Note::at)).toList();
  }

  /// The alerts that have, or have had, a note.
  public Set<Fingerprint> alerts() {
    return Set.copyOf(byAlert.keySet());
  }
}
