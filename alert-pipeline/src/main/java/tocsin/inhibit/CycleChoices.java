package tocsin.inhibit;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.inhibit.ChoiceSchema.Choice;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.replica.ReplicatedMap;

/// Chooses the alert of a [Cycle] that is sent. It reads only replicated state, so members agree. A
/// flush records the choice, and the alert then stays chosen while it fires, even under a silence.
/// Only an urgent alert replaces one that is not urgent. Confined to the loop of its map.
public final class CycleChoices {
  /// How long a choice outlasts its last renewal. Late samples are judged by it too.
  private static final Duration RETENTION = Duration.ofDays(8);

  private static final Duration RENEW_INTERVAL = Duration.ofDays(1);

  private final ReplicatedMap<Fingerprint, Choice> map;
  private final InstantSource clock;
  private final Predicate<Labels> isDiscarded;

  /// What the choice of an alert would achieve.
  public enum Prospect {
    /// A receiver has it already.
    NOTIFIED,
    /// It would be sent.
    DELIVERABLE,
    /// It is silenced, or its routes are muted.
    UNDELIVERABLE
  }

  private record Candidate(Alert alert, Prospect prospect) {
    static final Comparator<Candidate> ORDER =
        Comparator.comparing((Candidate each) -> each.prospect == Prospect.UNDELIVERABLE)
            .thenComparing(Candidate::alert, Cycle.BY_SEVERITY)
            .thenComparing(Candidate::prospect)
            .thenComparing(Candidate::alert, Cycle.ORDER);
  }

  /// Uses the choices that a map has recovered.
  ///
  /// @param isDiscarded whether all routes of an alert lead to receivers that discard it
  public CycleChoices(
      ReplicatedMap<Fingerprint, Choice> map, InstantSource clock, Predicate<Labels> isDiscarded) {
    this.isDiscarded = isDiscarded;
    this.map = map;
    this.clock = clock;
  }

  /// Whether an alert is a marker, by its severity or its routes; see [Cycle].
  public boolean isMarker(Labels alert) {
    return Cycle.hasMarkerSeverity(alert) || isDiscarded.test(alert);
  }

  /// Returns the most severe alert that reaches a receiver; among equals, one that needs no further
  /// page, and then the oldest. An alert that was chosen before is returned instead, unless that
  /// one supersedes it.
  public Alert choose(List<Alert> candidates, Function<Alert, Prospect> prospects) {
    Optional<Alert> earlier = candidates.stream().filter(this::wasChosen).min(Cycle.ORDER);
    return candidates.stream()
        .filter(each -> earlier.isEmpty() || Cycle.supersedes(each, earlier.get()))
        .map(each -> new Candidate(each, prospects.apply(each)))
        .filter(each -> earlier.isEmpty() || each.prospect != Prospect.UNDELIVERABLE)
        .min(Candidate.ORDER)
        .map(Candidate::alert)
        .orElseGet(earlier::orElseThrow);
  }

  /// Whether this occurrence of an alert is on record.
  public boolean wasChosen(Alert alert) {
    return choiceOf(alert).isPresent();
  }

  private Optional<Choice> choiceOf(Alert alert) {
    return map.get(alert.fingerprint())
        .filter(choice ->
            (alert.hasNoStart() || !alert.startsAt().isAfter(choice.startsAt()))
                && !alert.isResolved(choice.startsAt()));
  }

  /// Records or renews a choice. One that reaches nobody stays open, for the first alert of the
  /// cycle that can be sent.
  public void keep(Alert chosen, Function<Alert, Prospect> prospects) {
    Instant expiry = clock.instant().plus(RETENTION);
    boolean isDue =
        choiceOf(chosen)
            .map(known -> known.expiresAt().plus(RENEW_INTERVAL).isBefore(expiry))
            .orElseGet(() -> prospects.apply(chosen) != Prospect.UNDELIVERABLE);
    if (isDue) {
      Instant start = chosen.hasNoStart() ? clock.instant() : chosen.startsAt();
      var _ = map.put(chosen.fingerprint(), new Choice(start, expiry));
    }
  }
}
