package tocsin.incident;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

  /// How many alerts all notes may list, at 8 bytes each. Beyond it, only small notes are added.
  private static final int MAX_LISTED = 4_000_000;

  private static final int SMALL = 20;

  private final ReplicatedMap<String, Note> map;
  private final InstantSource clock;

  /// IDs by the name that a note's alerts share, which is empty if they have several.
  private final SetMultimap<String, String> byName = HashMultimap.create();

  private int listedAlerts;

  public Notes(ReplicatedMap<String, Note> map, InstantSource clock, Recorder history) {
    this.map = map;
    this.clock = clock;
    map.forEach(this::index);
    map.watch((id, before, after) -> {
      before.ifPresent(note -> {
        byName.remove(note.common().get(Labels.ALERT_NAME), id);
        listedAlerts -= note.alerts().size();
      });
      after.ifPresent(note -> index(id, note));
      if (before.isEmpty()) {
        after.ifPresent(note -> history.add(note.event()));
      }
    });
  }

  private void index(String id, Note note) {
    byName.put(note.common().get(Labels.ALERT_NAME), id);
    listedAlerts += note.alerts().size();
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
    if (listed.size() > SMALL && listedAlerts + listed.size() > MAX_LISTED) {
      throw new IllegalArgumentException(
          "the notes of the last 30 days already list %d alerts; add this one to at most %d alerts"
              .formatted(listedAlerts, SMALL));
    }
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
    return of(alerts, _ -> true);
  }

  /// The same without the answers to pages by hand, whose ID is the page's fingerprint.
  public List<Note> writtenOn(Collection<Alert> alerts) {
    return of(alerts, id -> !id.matches("\\p{XDigit}{16}"));
  }

  private List<Note> of(Collection<Alert> alerts, Predicate<String> ids) {
    if (byName.isEmpty()) {
      return List.of();
    }
    var byId = new HashMap<Fingerprint, Alert>();
    var names = new HashSet<>(Set.of(""));
    for (Alert alert : alerts) {
      byId.put(alert.fingerprint(), alert);
      names.add(alert.name());
    }
    return current(
        names.stream().flatMap(name -> byName.get(name).stream()).filter(ids),
        note -> note.among(byId.keySet()).map(byId::get));
  }

  /// The notes on the current incidents of all alerts that a lookup finds, oldest first.
  public List<Note> ofAll(Function<Fingerprint, Optional<Alert>> alerts) {
    return current(
        byName.values().stream(),
        note -> note.alerts().stream().flatMap(id -> alerts.apply(id).stream()));
  }

  private List<Note> current(Stream<String> ids, Function<Note, Stream<Alert>> alerts) {
    return ids.flatMap(id -> map.get(id).stream())
        .filter(note ->
            alerts
                .apply(note)
                .anyMatch(alert -> !Continuity.isNew(alert, note.episode(), Evidence.ACKNOWLEDGED)))
        .sorted(Comparator.comparing(Note::at))
        .toList();
  }
}
