package tocsin.oncall;

import java.time.Instant;
import java.util.Optional;

/// A temporary change to a schedule. It adds a person, removes one or, with both names, replaces
/// one while that person is on call.
///
/// @param deletedAt it has no effect from then on, but still explains the past
public record ShiftOverride(
    String id,
    String schedule,
    Optional<String> add,
    Optional<String> remove,
    Instant startsAt,
    Instant endsAt,
    String comment,
    String createdBy,
    Instant createdAt,
    Optional<Instant> deletedAt) {
  /// When it stops applying.
  Instant effectiveEnd() {
    return deletedAt.filter(endsAt::isAfter).orElse(endsAt);
  }

  /// Whether it is in force at a time.
  public boolean appliesAt(Instant at) {
    return !at.isBefore(startsAt) && at.isBefore(effectiveEnd());
  }

  /// Whether it applies now or will do so.
  public boolean isCurrent(Instant now) {
    return deletedAt.isEmpty() && now.isBefore(endsAt);
  }

  ShiftOverride deleted(Instant now) {
    return new ShiftOverride(
        id,
        schedule,
        add,
        remove,
        startsAt,
        endsAt,
        comment,
        createdBy,
        createdAt,
        Optional.of(now));
  }
}
