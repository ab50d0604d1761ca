package tocsin.server.replay;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.Occurrence;
import tocsin.history.Occurrences;
import tocsin.history.StoredEvent;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.VirtualLoop;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.pipeline.PipelineConfig;

/// Loads the part of a [Recording] that a run needs, and feeds it to the virtual pipeline at the
/// original times.
final class RecordedInput {
  /// What the virtual pipeline keeps for each distinct alert, with a group of its own.
  private static final int PIPELINE_BYTES = 2_000;

  private final Recording recording;
  private final Instant from;
  private final Instant to;
  private final MemoryLease memory;
  private final Map<Fingerprint, Alert> stored = new HashMap<>();
  private final Set<Fingerprint> distinct = new HashSet<>();

  /// By name, the start of the last recorded alert that the replay evaluates itself.
  private final Map<String, Instant> replaced = new HashMap<>();

  private final List<Occurrence> occurrences = new ArrayList<>();
  private final Map<String, EventData.SilenceCopy> silences = new LinkedHashMap<>();

  /// @param memory holds the input until the run ends
  RecordedInput(
      Recording recording, Instant from, Instant to, MemoryPool pool, MemoryLease memory) {
    this.recording = recording;
    this.from = from;
    this.to = to;
    this.memory = memory;
    recording
        .stored()
        .ifPresent(alerts -> alerts.get().forEach(alert -> stored.put(alert.fingerprint(), alert)));
    Occurrences.read(recording.history(), EventQuery.ALL, pool, each -> add(withKnownEnd(each)));
    addAlertsOlderThanHistory();
    occurrences.sort(Comparator.comparing(Occurrence::receivedAt));
    recording
        .history()
        .oldest(EventQuery.ALL.kinds(Event.Kind.SILENCE::equals))
        .forEach(each -> {
          if (each.event().data() instanceof EventData.SilenceCopy copy) {
            silences.merge(
                copy.id(),
                copy,
                (known, next) -> next.updatedAt().isBefore(known.updatedAt()) ? known : next);
          }
        });
    silences
        .values()
        .removeIf(silence ->
            !silence.endsAt().isAfter(from)
                || !silence.startsAt().isBefore(to)
                || !silence.startsAt().isBefore(silence.endsAt()));
  }

  /// An expiry is recorded at the next flush, and not at all if no member was running.
  private Occurrence withKnownEnd(Occurrence occurrence) {
    if (occurrence.endedAt().isPresent() || recording.stored().isEmpty()) {
      return occurrence;
    }
    Alert alert = stored.get(occurrence.labels().fingerprint());
    if (alert != null && alert.endsAt().isAfter(to)) {
      return occurrence;
    }
    return occurrence.ended(
        alert == null
            ? occurrence.receivedAt().plus(PipelineConfig.RESOLVE_TIMEOUT)
            : alert.endsAt(),
        true);
  }

  private void addAlertsOlderThanHistory() {
    Instant start = recording.history().start().orElse(to);
    Set<Fingerprint> older =
        stored.values().stream()
            .filter(alert -> alert.startsAt().isBefore(start))
            .map(Alert::fingerprint)
            .collect(Collectors.toCollection(HashSet::new));
    recording
        .history()
        .labels(Set.copyOf(older), Instant.MAX, labels -> older.remove(labels.fingerprint()));
    stored.values().stream()
        .filter(alert -> older.contains(alert.fingerprint()))
        .forEach(alert ->
            add(
                new Occurrence(
                    alert.labels(),
                    alert.startsAt(),
                    alert.startsAt(),
                    Optional.of(alert.endsAt()),
                    true,
                    true,
                    Optional.empty())));
  }

  private void add(Occurrence occurrence) {
    if (occurrence.receivedAt().isAfter(to)
        || occurrence.endedAt().filter(from::isAfter).isPresent()) {
      return;
    }
    if (recording.isEvaluated(occurrence)) {
      replaced.merge(occurrence.name(), occurrence.receivedAt(), Comparators::max);
    } else {
      memory.grow(
          occurrence.heapBytes()
              + (distinct.add(occurrence.labels().fingerprint()) ? PIPELINE_BYTES : 0));
      occurrences.add(occurrence);
    }
  }

  /// Oldest first.
  List<Occurrence> occurrences() {
    return occurrences;
  }

  /// The names of the evaluated rules that really raised an alert since then.
  Set<String> replacedSince(Instant time) {
    return Maps.filterValues(replaced, time::isBefore).keySet();
  }

  int silencesSince(Instant time) {
    return (int)
        silences.values().stream().filter(silence -> silence.endsAt().isAfter(time)).count();
  }

  void schedule(VirtualLoop loop, VirtualPipeline pipeline) {
    BiConsumer<Instant, Runnable> at =
        (time, task) -> loop.after(Duration.between(loop.now(), time), task);
    silences
        .values()
        .forEach(silence ->
            at.accept(
                silence.startsAt(),
                () -> pipeline.silence(silence.matchers(), loop.now(), silence.endsAt())));
    for (Occurrence each : occurrences) {
      if (each.hasFired()) {
        Instant latest = to.plus(ReplayRun.MAX_OVERTIME);
        Instant expiry = each.expired() ? each.endedAt().orElse(latest) : latest;
        at.accept(each.receivedAt(), () -> pipeline.repeat(version(each, expiry, loop.now())));
      }
      if (!each.expired()) {
        each.endedAt()
            .ifPresent(
                end -> at.accept(end, () -> pipeline.repeat(version(each, end, loop.now()))));
      }
    }
    EventQuery acknowledgements =
        EventQuery.ALL
            .since(loop.now().minus(Acknowledgements.LONGEST))
            .before(to)
            .kinds(Set.of(Event.Kind.ACKNOWLEDGED, Event.Kind.UNACKNOWLEDGED)::contains);
    recording
        .history()
        .oldest(acknowledgements)
        .map(StoredEvent::event)
        .forEach(event -> at.accept(event.at(), () -> pipeline.acknowledge(event)));
  }

  private static List<Alert> version(Occurrence of, Instant end, Instant now) {
    return List.of(
        new Alert(
            of.labels(),
            Labels.EMPTY,
            Collections.min(List.of(of.startsAt(), end)),
            end,
            now,
            "",
            false));
  }
}
