package tocsin.late.hold;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.late.hold.HoldSchema.Hold;
import tocsin.memory.MemoryPool;
import tocsin.replica.ReplicatedMap;

/// The alerts of rules that are stored as firing only because their resolution is held. Such an
/// alert inhibits nothing, and goes to no receiver that has not got it yet, so a wrong guess about
/// late samples neither hides nor adds a page. A hold can join several incidents of a rule into
/// one, so the gaps between them are kept too. Confined to the pipeline's loop.
public final class Holds {
  /// Rules repeat a hold with each refresh. One that is not repeated lapses after this time.
  static final Duration VALIDITY = Duration.ofMinutes(5);

  private static final int MAX_GAPS = 120;

  private static final String OWNER = "held alerts";
  private static final long HOLD_BYTES = 300;
  private static final long GAP_BYTES = 70;

  private final ReplicatedMap<Fingerprint, Hold> map;
  private final InstantSource clock;
  private final Predicate<Labels> isSource;

  /// @param isSource whether an alert can inhibit another
  public Holds(
      ReplicatedMap<Fingerprint, Hold> map,
      InstantSource clock,
      Predicate<Labels> isSource,
      MemoryPool memory) {
    this.map = map;
    this.clock = clock;
    this.isSource = isSource;
    map.forEach((_, hold) -> memory.add(OWNER, size(hold)));
    map.watch((_, before, after) ->
        memory.add(OWNER, after.map(Holds::size).orElse(0L) - before.map(Holds::size).orElse(0L)));
  }

  private static long size(Hold hold) {
    return HOLD_BYTES + GAP_BYTES * hold.gaps().size();
  }

  /// Holds an alert, given with the end that it would get.
  public void hold(Alert ended) {
    put(ended, Optional.of(ended.endsAt()), gapsOf(ended.labels()));
  }

  /// Records that an alert did not fire from its end until a later time.
  public void skip(Alert ended, Instant until) {
    var gap = new Period(ended.endsAt(), until);
    List<Period> gaps = gapsOf(ended.labels());
    if (!gaps.contains(gap)) {
      put(
          ended,
          of(ended.labels()).flatMap(Hold::end),
          Stream.concat(gaps.stream(), Stream.of(gap))
              .sorted(Comparator.comparing(Period::start))
              .toList());
    }
  }

  /// Ends the hold of an alert if this is a later version that fires.
  public void observe(Alert raised) {
    of(raised.labels())
        .filter(hold ->
            !raised.isResolved(raised.updatedAt()) && hold.updatedAt().isBefore(raised.updatedAt()))
        .flatMap(Hold::end)
        .ifPresent(end -> {
          var gaps = new ArrayList<>(gapsOf(raised.labels()));
          if (raised.startsAt().isBefore(end)) {
            gaps.add(new Period(end, raised.updatedAt()));
          }
          put(raised, Optional.empty(), gaps);
        });
  }

  /// Replaces the gaps of an alert by those that a rewind has found.
  ///
  /// @param start when it began, as far as the pipeline knows
  /// @param until how long it is known to have fired
  /// @param incidents oldest first, and at least one
  public void correct(Instant start, Instant until, List<Alert> incidents) {
    var gaps = new ArrayList<Period>();
    Instant from = start;
    for (Alert incident : incidents) {
      if (from.plusMillis(1).isBefore(incident.startsAt())) {
        gaps.add(new Period(from, incident.startsAt()));
      }
      from = incident.endsAt();
    }
    Alert last = incidents.getLast();
    Instant judged = Instants.earlier(until, last.updatedAt());
    if (from.isBefore(judged)) {
      gaps.add(new Period(from, judged));
    }
    Optional<Instant> held = of(last.labels()).flatMap(Hold::end);
    Optional<Instant> end = last.isResolved(last.updatedAt()) ? held : Optional.empty();
    if (!end.equals(held) || !gaps.equals(gapsOf(last.labels()))) {
      put(last, end, gaps);
    }
  }

  private void put(Alert version, Optional<Instant> end, List<Period> gaps) {
    Instant updatedAt =
        Instants.later(
            version.updatedAt(), of(version.labels()).map(Hold::updatedAt).orElse(Instant.MIN));
    List<Period> newest = gaps.subList(Math.max(0, gaps.size() - MAX_GAPS), gaps.size());
    var _ = map.put(version.fingerprint(), new Hold(end, updatedAt, clock.instant(), newest));
  }

  /// The start of the first gap or hold in which one of an alert's incidents fired after all.
  public Optional<Instant> firstWrongGap(List<Alert> incidents) {
    List<Period> fired = incidents.stream().map(Period::of).toList();
    Alert last = incidents.getLast();
    Optional<Period> held =
        of(last.labels()).flatMap(Hold::end).map(end -> new Period(end, Instant.MAX));
    return Stream.concat(gapsOf(last.labels()).stream(), held.stream())
        .filter(gap -> fired.stream().anyMatch(gap::overlaps))
        .map(Period::start)
        .findFirst();
  }

  public boolean isSource(Labels alert) {
    return isSource.test(alert);
  }

  /// The parts of an occurrence in which the alert fired.
  public List<Lifetime> withoutGaps(Lifetime whole) {
    var parts = new ArrayList<Lifetime>(1);
    Instant from = whole.start();
    for (Period gap : gapsOf(whole.labels())) {
      Instant to = Instants.earlier(gap.start(), whole.end());
      if (from.isBefore(to)) {
        parts.add(new Lifetime(whole.labels(), from, to));
      }
      from = Instants.later(from, gap.end());
    }
    if (from.isBefore(whole.end())) {
      parts.add(new Lifetime(whole.labels(), from, whole.end()));
    }
    return parts;
  }

  private List<Period> gapsOf(Labels alert) {
    return of(alert).map(Hold::gaps).orElse(List.of());
  }

  /// Calls the listener on every member when an alert fires again during its hold, with the end
  /// that it would have got.
  public void onResumed(BiConsumer<Fingerprint, Instant> listener) {
    map.watch((alert, before, after) -> {
      if (before.flatMap(Hold::end).isPresent()
          && after.filter(hold -> hold.end().isEmpty()).isPresent()) {
        listener.accept(alert, before.flatMap(Hold::end).orElseThrow());
      }
    });
  }

  /// The end that a stored alert would get, if it is held. That is never before its start, which
  /// the other side of a partition may have set.
  public Optional<Instant> endOf(Alert stored) {
    return stored.isResolved(clock.instant())
        ? Optional.empty()
        : of(stored.labels())
            .filter(hold -> hold.writtenAt().plus(VALIDITY).isAfter(clock.instant()))
            .filter(hold -> !Instants.isFromFuture(hold.updatedAt(), clock.instant()))
            .filter(hold -> !stored.startsAt().isAfter(hold.updatedAt()))
            .flatMap(Hold::end)
            .map(end -> Instants.later(end, stored.startsAt()));
  }

  public boolean isHeld(Alert stored) {
    return endOf(stored).isPresent();
  }

  private Optional<Hold> of(Labels alert) {
    return map.size() == 0 ? Optional.empty() : map.get(alert.fingerprint());
  }
}
