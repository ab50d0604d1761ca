package tocsin.rules.state;

import static tocsin.duration.Instants.later;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.alert.EndTimes;
import tocsin.rules.AlertState;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.LedgerEntry.Closed;
import tocsin.rules.replicated.LedgerEntry.Held;
import tocsin.rules.replicated.LedgerEntry.Open;
import tocsin.rules.replicated.LedgerEntry.Status;
import tocsin.rules.replicated.LedgerSchema;
import tocsin.rules.time.RuleTiming;

/// Compares the fold's incidents of one alert with the ledger, and gives the difference. Nothing
/// else decides what receivers get, and nothing here changes the fold.
///
/// | The fold says     | The ledger says       | Send                                 |
/// |-------------------|-----------------------|--------------------------------------|
/// | firing            | nothing open          | firing                               |
/// | firing            | open                  | a refresh                            |
/// | not firing        | open                  | the resolution, unless it is held    |
/// | an ended incident | nothing that overlaps | the incident with its original times |
///
/// A hold needs evidence that samples or state are missing. It ends with the tolerance, when the
/// alert fires again, or when the evidence is gone and the alert is not pending.
final class IncidentDiff {
  /// The pipeline orders the messages of an alert by their update time.
  private static final Duration STEP = Duration.ofMillis(2);

  /// What the fold says.
  ///
  /// @param ended the incidents that have ended, oldest first
  record Fold(Optional<AlertState> state, List<Span> ended) {}

  /// What the comparison follows.
  enum Occasion {
    EVALUATION,
    /// A missed evaluation that another follows at once. Firing alerts are left to that one.
    CATCH_UP,
    REWIND
  }

  /// What is known about the samples of an alert.
  enum Input {
    COMPLETE,
    OVERDUE,
    /// Overdue, because a sender is still behind. A rewind has had to guess when they were due.
    ARRIVING,
    /// A rewind is about to replace the fold, or the other side of a partition just has. The rewind
    /// will send what has ended.
    SUPERSEDED
  }

  /// The circumstances of a comparison.
  ///
  /// @param at the time of the evaluation
  /// @param now the present, less the settle time that delays every evaluation alike
  /// @param missed whether the evaluation is caught up. The senders could not reach this member
  ///   before `now`
  /// @param tolerance how long a resolution may be held
  /// @param awaitsPeers whether peers may have samples that this member lacks
  /// @param lastCutOff when neither a majority nor the senders last reached this member
  /// @param unconfirmedSince later messages may have been lost with the previous owner
  record Situation(
      Occasion occasion,
      Instant at,
      Instant now,
      boolean missed,
      Duration tolerance,
      boolean awaitsPeers,
      Optional<Span> lastCutOff,
      Instant unconfirmedSince) {}

  /// What to send for an entry.
  enum Kind {
    /// It is firing or held. This is also sent if the entry has not changed, when that is due.
    OPEN,
    /// Likewise, and it has fired at times when it was not sent as firing.
    FOUND_LATE,

    /// Its resolution, which is repeated likewise.
    RESOLVED,
    /// The whole incident, for the pipeline to judge as it was then.
    MISSED,
    /// Likewise, but a later incident of the alert is open.
    OVERTAKEN,
    NOTHING
  }

  /// One message, and the ledger entry after it.
  record Message(Kind kind, LedgerEntry entry, Instant updatedAt) {}

  private final Fold fold;
  private final List<LedgerEntry> ledger;
  private final Input input;
  private final Situation situation;
  private final List<Message> messages = new ArrayList<>(1);
  private Instant nextUpdate;

  private IncidentDiff(Fold fold, List<LedgerEntry> ledger, Input input, Situation situation) {
    this.fold = fold;
    this.ledger = new ArrayList<>(ledger);
    this.input = input;
    this.situation = situation;
    this.nextUpdate =
        situation.occasion() == Occasion.REWIND
            ? EndTimes.lateUpdate(situation.at())
            : situation.at();
    // Much later times come from a wrong clock.
    Instant latest = situation.at().plusSeconds(1);
    for (LedgerEntry entry : ledger) {
      if (!entry.updatedAt().isBefore(nextUpdate) && entry.updatedAt().isBefore(latest)) {
        nextUpdate = entry.updatedAt().plus(STEP);
      }
    }
  }

  /// The messages for one alert, in the order in which they are sent.
  ///
  /// @param ledger the alert's entries, oldest first
  static List<Message> decide(
      Fold fold, List<LedgerEntry> ledger, Input input, Situation situation) {
    return new IncidentDiff(fold, ledger, input, situation).compare();
  }

  private List<Message> compare() {
    Optional<Instant> firedAt =
        fold.state().orElse(null) instanceof AlertState.Firing firing
            ? Optional.of(firing.firedAt())
            : Optional.empty();
    Optional<LedgerEntry> open = closeAllButOne(firedAt);
    if (open.isEmpty()) {
      if (!ledger.isEmpty()
          && (firedAt.isEmpty() || isUnconfirmed(ledger.getLast().updatedAt()))
          && !isQuiet()) {
        repeat(
            Kind.RESOLVED, Collections.max(ledger, Comparator.comparing(LedgerEntry::updatedAt)));
      } else if (!ledger.isEmpty() && situation.occasion() == Occasion.REWIND) {
        // An earlier rewind to the same evaluation may have repeated the resolution at this time.
        nextUpdate = nextUpdate.plus(STEP);
      }
      Optional<Span> unsure = fold.ended().stream().filter(this::mayGoOn).findFirst();
      sendMissed(Kind.MISSED, unsure.map(Span::start).orElse(Instant.MAX));
      unsure.ifPresentOrElse(
          incident -> openAndHold(incident, firedAt.isPresent()),
          () -> {
            if (!isQuiet()) {
              firedAt.ifPresent(this::open);
            }
          });
    } else if (firedAt.isPresent()) {
      sendMissed(Kind.OVERTAKEN);
      if (!isQuiet()) {
        refresh(open.get(), new Open(), foldStart(open.get()).orElse(firedAt.get()));
      }
    } else if (!isAhead(open.get())) {
      end(open.get());
    }
    return messages;
  }

  /// Both sides of a partition may have opened an entry, but to the receivers they are one alert.
  /// So the first stays open that no other entry's resolution has ended.
  private Optional<LedgerEntry> closeAllButOne(Optional<Instant> firedAt) {
    Optional<LedgerEntry> kept = Optional.empty();
    for (int i = 0; i < ledger.size(); i++) {
      LedgerEntry entry = ledger.get(i);
      if (!entry.isOpen()) {
        continue;
      }
      Optional<Instant> end = endedByAnother(entry, foldStart(entry).or(() -> firedAt));
      if (kept.isEmpty() && end.isEmpty()) {
        kept = Optional.of(entry);
      } else {
        change(
            kept.isPresent() || firedAt.isPresent() ? Kind.NOTHING : Kind.RESOLVED,
            entry,
            new Closed(end.orElse(entry.id()), false));
        ledger.set(i, messages.getLast().entry());
      }
    }
    return kept;
  }

  /// The start of a later incident that was resolved, or the end of one that it began in. An
  /// earlier incident that was sent after it leaves it no length, unless the fold had it by then.
  private Optional<Instant> endedByAnother(LedgerEntry open, Optional<Instant> foldStart) {
    Optional<Instant> end = Optional.empty();
    for (LedgerEntry other : ledger) {
      if (other.wasResolved() && other.status() instanceof Closed closed) {
        if (closed.end().isAfter(open.id())) {
          return Optional.of(other.id().isAfter(open.id()) ? other.id() : closed.end());
        }
        if (other.wasSentAfter(open) && foldStart.map(other.updatedAt()::isBefore).orElse(true)) {
          end = Optional.of(open.id());
        }
      }
    }
    return end;
  }

  private void open(Instant firedAt) {
    boolean late = situation.occasion() == Occasion.REWIND || firedAt.isBefore(situation.at());
    add(late ? Kind.FOUND_LATE : Kind.OPEN, afterClosed(firedAt), new Open());
  }

  /// An incident that may have ended for lack of samples is treated as if it had been seen in time:
  /// it is sent as firing, and stays one incident with those that follow.
  private void openAndHold(Span first, boolean fires) {
    Instant end = fold.ended().getLast().end();
    add(
        Kind.FOUND_LATE,
        first.start(),
        fires ? new Open() : hold(end, Optional.empty()).orElseThrow());
  }

  /// Whether an incident may have ended for lack of samples. It can only be open if it began after
  /// all that have been resolved.
  private boolean mayGoOn(Span incident) {
    return (input == Input.OVERDUE || input == Input.ARRIVING)
        && afterClosed(incident.start()).equals(incident.start())
        && hold(incident.end(), Optional.empty()).isPresent();
  }

  /// An incident whose resolution was sent stays closed, so the rest of it is a new one.
  private Instant afterClosed(Instant start) {
    Instant after = start;
    for (LedgerEntry entry : ledger) {
      if (entry.status() instanceof Closed closed) {
        after = later(after, later(closed.end(), entry.id().plusMillis(1)));
      }
    }
    return after;
  }

  /// The pipeline needs the real start to judge the missed incidents that the alert inhibits. It
  /// judges a late alert in memory, so a new owner asks for that again. It also asks for a held
  /// alert whose start may be lost, which nothing else would notify. The entry is written after an
  /// incident that it has overtaken, whose resolution would otherwise seem to have ended it.
  private void refresh(LedgerEntry entry, Status status, Instant foldStart) {
    LedgerEntry known = withStart(entry, foldStart);
    boolean mayBeUnjudged =
        (wasSentLate(entry) && isUnconfirmed(entry.updatedAt()))
            || (status instanceof Held && isUnconfirmed(entry.id()));
    Kind kind = !known.equals(entry) || mayBeUnjudged ? Kind.FOUND_LATE : Kind.OPEN;
    if (known.equals(entry)
        && messages.isEmpty()
        && entry.status().equals(status)
        && entry.updatedAt().plus(LedgerSchema.RENEWAL).isAfter(situation.at())) {
      repeat(kind, entry);
    } else {
      change(kind, known, status);
    }
  }

  /// The start of the first ended incident that an entry stands for.
  private Optional<Instant> foldStart(LedgerEntry entry) {
    return fold.ended().stream().filter(entry::overlaps).map(Span::start).findFirst();
  }

  private LedgerEntry withStart(LedgerEntry entry, Instant foldStart) {
    Instant start = foldStart.isBefore(entry.start()) ? afterClosed(foldStart) : entry.start();
    return start.isBefore(entry.start()) ? entry.startingAt(start) : entry;
  }

  private void end(LedgerEntry entry) {
    List<Span> seen = fold.ended().stream().filter(entry::overlaps).toList();
    // An extra page continues an incident that would have been held until then.
    List<Span> own = seen.isEmpty() ? fold.ended().stream().filter(this::mayGoOn).toList() : seen;
    Optional<Held> before =
        entry.status() instanceof Held held ? Optional.of(held) : Optional.empty();
    if (before.isEmpty() && situation.missed() && isLate(situation.now(), situation.at())) {
      nextUpdate = later(nextUpdate, EndTimes.lateUpdate(situation.at()));
    }
    Instant start = own.isEmpty() ? entry.start() : own.getFirst().start();
    Instant end = own.isEmpty() ? endWithoutIncident(entry, before) : own.getLast().end();
    boolean extra = end.equals(entry.withdrawnEnd());
    boolean pending = fold.state().orElse(null) instanceof AlertState.Pending;
    // An extra page must not overtake a real incident.
    boolean overtakes = extra && fold.ended().stream().anyMatch(this::isUnknown);
    boolean isInDoubt = input != Input.COMPLETE || (before.isPresent() && pending);
    Optional<Held> hold = isInDoubt && !overtakes ? hold(end, before) : Optional.empty();
    if (hold.isPresent()) {
      sendMissed(Kind.OVERTAKEN, start);
      refresh(entry, hold.get(), start);
    } else {
      change(
          !extra && mayNotHavePaged(entry, end) ? Kind.MISSED : Kind.RESOLVED,
          withStart(entry, start),
          new Closed(end, extra));
      sendMissed(Kind.MISSED);
    }
  }

  private Instant endWithoutIncident(LedgerEntry entry, Optional<Held> before) {
    return situation.occasion() == Occasion.REWIND
        ? entry.withdrawnEnd()
        : before.map(Held::end).orElse(situation.at());
  }

  private Optional<Held> hold(Instant end, Optional<Held> before) {
    Duration tolerance = situation.tolerance();
    Instant until = later(end, toleranceFrom(end, before).orElse(end)).plus(tolerance);
    // An earlier end shortens a hold only if no further rewind is expected to replace it.
    boolean provisional = input == Input.ARRIVING || input == Input.SUPERSEDED;
    Held held =
        before
            .filter(known -> provisional && known.until().isAfter(until))
            .orElse(new Held(end, until));
    Instant limit =
        situation.awaitsPeers() || input == Input.SUPERSEDED
            ? later(held.until(), end.plus(RuleTiming.DEFAULT.isolationHold()))
            : held.until();
    return situation.at().isBefore(limit) && tolerance.isPositive()
        ? Optional.of(held)
        : Optional.empty();
  }

  /// If an incident ended while no member could evaluate it, its senders may have been shut out
  /// too, so the tolerance runs from the return. Nothing renews a hold that has begun, and an
  /// earlier end that a rewind finds has its own tolerance.
  private Optional<Instant> toleranceFrom(Instant end, Optional<Held> before) {
    return before.isPresent()
        ? before
            .filter(held -> !end.isBefore(held.end()))
            .map(held -> held.until().minus(situation.tolerance()))
            .filter(before.get().end()::isBefore)
        : Stream.of(
                situation.missed() ? Optional.of(situation.now()) : Optional.<Instant>empty(),
                situation
                    .lastCutOff()
                    .filter(cutOff -> cutOff.start().isBefore(end))
                    .map(Span::end))
            .flatMap(Optional::stream)
            .max(Comparator.naturalOrder());
  }

  /// Whether the pipeline may have seen too little of an incident to notify it: its start may be
  /// lost, it was held while it fired, or it was sent for less than half of its length.
  private boolean mayNotHavePaged(LedgerEntry entry, Instant end) {
    Duration half = Duration.between(entry.start(), end).dividedBy(2);
    return isUnconfirmed(entry.id())
        || (entry.status() instanceof Held held && held.end().isBefore(end))
        || (wasSentLate(entry) && entry.openedAt().isAfter(end.minus(half)));
  }

  private static boolean wasSentLate(LedgerEntry entry) {
    return entry.fromBacklog()
        || entry.start().isBefore(entry.id())
        || isLate(entry.openedAt(), entry.id());
  }

  /// The seconds of a failover do not count.
  private static boolean isLate(Instant sent, Instant due) {
    return sent.isAfter(due.plus(RuleTiming.DEFAULT.rewinding().failoverTime()));
  }

  private void sendMissed(Kind kind) {
    sendMissed(kind, Instant.MAX);
  }

  private void sendMissed(Kind kind, Instant before) {
    if (input != Input.SUPERSEDED) {
      for (Span incident : fold.ended()) {
        if (isUnknown(incident) && incident.start().isBefore(before)) {
          add(kind, incident.start(), new Closed(incident.end(), false));
        }
      }
    }
  }

  private boolean isUnknown(Span incident) {
    return ledger.reversed().stream()
        .noneMatch(entry -> entry.overlaps(incident) && !wasCutShort(entry, incident.start()));
  }

  /// Whether the other side of a partition had resolved the page of an entry by a time.
  private boolean wasCutShort(LedgerEntry entry, Instant time) {
    return ledger.stream()
        .anyMatch(other ->
            other.updatedAt().isAfter(entry.openedAt())
                && !other.updatedAt().isAfter(time)
                && other.wasResolved()
                && other.overlaps(new Span(entry.id(), time)));
  }

  /// Whether a missed evaluation precedes an incident that the previous owner has already sent.
  private boolean isAhead(LedgerEntry entry) {
    return situation.missed() && entry.id().isAfter(situation.at());
  }

  private boolean isQuiet() {
    return situation.occasion() == Occasion.CATCH_UP;
  }

  private boolean isUnconfirmed(Instant time) {
    return time.isAfter(situation.unconfirmedSince());
  }

  private void add(Kind kind, Instant start, Status status) {
    change(
        kind,
        new LedgerEntry(
            start,
            start,
            situation.now(),
            situation.occasion() == Occasion.REWIND,
            status,
            nextUpdate),
        status);
  }

  private void change(Kind kind, LedgerEntry entry, Status status) {
    repeat(kind, entry.with(status, nextUpdate));
  }

  private void repeat(Kind kind, LedgerEntry entry) {
    messages.add(new Message(kind, entry, nextUpdate));
    nextUpdate = nextUpdate.plus(STEP);
  }
}
