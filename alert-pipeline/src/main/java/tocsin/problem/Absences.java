package tocsin.problem;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.duration.Instants;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// Remembers what is gone, for longer than the alerts and samples that showed it, and across
/// restarts. A detector calls [#add] when it sees something stop, reports what is [#open], and
/// calls [#end] when it sees it return.
///
/// A retirement covers what was last seen before it, so a sender that returns is watched again. It
/// also covers the other kinds of problem that the same dead sender causes.
///
/// Thread-safe: the maps are copied for reading, and are written on their loop.
public final class Absences {
  private static final Logger LOG = LoggerFactory.getLogger(Absences.class);
  private static final Duration RENEW_INTERVAL = Duration.ofHours(6);

  /// Of one kind. Further ones are not remembered, and far fewer have an alarm of their own.
  private static final int MAX_OPEN = 1_000;

  private final EventLoop loop;
  private final String self;
  private final Supplier<Optional<String>> teamLabel;
  private final ReplicatedMap<String, AbsenceSchema.Entry> absenceMap;
  private final ReplicatedMap<String, RetirementSchema.Entry> retirementMap;
  private final Map<String, AbsenceSchema.Entry> entries = new ConcurrentHashMap<>();
  private final Map<String, RetirementSchema.Entry> retirements = new ConcurrentHashMap<>();

  /// Opens the maps. Call it on the loop.
  ///
  /// @param teamLabel empty without teams
  public Absences(
      Replication replication, EventLoop loop, String self, Supplier<Optional<String>> teamLabel) {
    this.teamLabel = teamLabel;
    this.loop = loop;
    this.self = self;
    absenceMap = copied(replication.open(AbsenceSchema.MAP, loop), entries);
    retirementMap = copied(replication.open(RetirementSchema.MAP, loop), retirements);
    loop.after(RENEW_INTERVAL, this::renew);
  }

  private static <V> ReplicatedMap<String, V> copied(
      ReplicatedMap<String, V> map, Map<String, V> copy) {
    map.forEach(copy::put);
    map.watch((key, _, after) -> copy.compute(key, (_, _) -> after.orElse(null)));
    return map;
  }

  private void renew() {
    loop.after(RENEW_INTERVAL, this::renew);
    open().forEach(absence -> write(absence, /* hasEnded= */ false));
  }

  /// The name of this member, for [Absence#seenBy].
  public String self() {
    return self;
  }

  /// Remembers an absence, unless it is known or retired.
  public void add(Absence absence) {
    AbsenceSchema.Entry known = entries.get(absence.key());
    if (isRetired(absence)) {
      return;
    }
    if (known != null && isOpen(known)) {
      if (absence.lastSeen().isAfter(known.absence().lastSeen())) {
        write(absence, /* hasEnded= */ false);
      }
    } else if (open().stream().filter(each -> each.kind().equals(absence.kind())).count()
        < MAX_OPEN) {
      write(absence, /* hasEnded= */ false);
    }
  }

  /// Forgets an absence whose subject is back, or is no longer expected.
  public void end(Absence absence) {
    write(absence, /* hasEnded= */ true);
  }

  private void write(Absence absence, boolean hasEnded) {
    var entry = new AbsenceSchema.Entry(absence, hasEnded, loop.now());
    // The detector reads its own write at once, from any thread.
    entries.put(absence.key(), entry);
    loop.executeUnbounded(() -> {
      var _ = absenceMap.put(absence.key(), entry);
    });
  }

  /// What this member lacks, of one kind.
  public List<Absence> open(ProblemKind kind) {
    return open().stream().filter(each -> each.kind().equals(kind.word())).toList();
  }

  private List<Absence> open() {
    return entries.values().stream()
        .filter(this::isOpen)
        .map(AbsenceSchema.Entry::absence)
        .filter(each -> each.observer().isEmpty() || each.observer().equals(self))
        .sorted(Comparator.comparing(Absence::key))
        .toList();
  }

  private boolean isOpen(AbsenceSchema.Entry entry) {
    return !entry.hasEnded() && !isRetired(entry.absence());
  }

  /// The open absence that a problem reports, if it reports one.
  public Optional<Absence> of(Problem problem) {
    return unended(problem).filter(absence -> !isRetired(absence));
  }

  /// Whether a problem reports an absence that has been retired since its detector last ran.
  public boolean hasRetired(Problem problem) {
    return unended(problem)
        .filter(absence -> absence.cause().equals(problem.cause()) && isRetired(absence))
        .isPresent();
  }

  private Optional<Absence> unended(Problem problem) {
    if (problem.kind().alarm().isEmpty() || entries.isEmpty()) {
      return Optional.empty();
    }
    String id = Absence.idOf(problem.kind(), problem.subject());
    AbsenceSchema.Entry entry = entries.getOrDefault(id + self, entries.get(id));
    return entry == null || entry.hasEnded() ? Optional.empty() : Optional.of(entry.absence());
  }

  /// Those of one kind that a person has retired in the last days, and that have not returned.
  public List<Absence> retired(ProblemKind kind) {
    return entries.values().stream()
        .filter(entry -> !entry.hasEnded())
        .map(AbsenceSchema.Entry::absence)
        .filter(each -> each.kind().equals(kind.word()) && isRetired(each))
        .toList();
  }

  /// Whether a person has retired it since it was last seen.
  public boolean isRetired(Absence absence) {
    for (RetirementSchema.Entry each : retirements.values()) {
      boolean covers =
          each.absence().id().equals(absence.id())
              || each.absence().mayBeSameSender(absence, teamLabel.get());
      if (covers && !each.at().isBefore(absence.lastSeen())) {
        return true;
      }
    }
    return false;
  }

  /// Ends an absence on all members. Call it on the loop.
  ///
  /// @return fails if the disk refuses the write
  public CompletionStage<Void> retire(Absence absence, String author) {
    // A sender's clock may be ahead.
    Instant at = Instants.later(loop.now(), absence.lastSeen());
    return retirementMap
        .put(absence.id(), new RetirementSchema.Entry(absence, at))
        .thenRun(() ->
            LOG.atInfo()
                .addKeyValue("kind", absence.kind())
                .addKeyValue("subject", absence.subject())
                .addKeyValue("by", author)
                .log("The subject of a problem was retired"));
  }
}
