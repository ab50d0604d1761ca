package tocsin.server.shadow;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.server.shadow.ShadowReport.Result;
import tocsin.server.shadow.ShadowReport.Row;

/// Finds the rows of one group that a [Difference] explains.
///
/// A difference has consequences: the two systems then have other timers and notification logs,
/// until they send the same at the same time again. Those never excuse a cause that a diagnosis has
/// found, or alerts that Tocsin has not sent.
///
/// @param timeline the group's notifications, oldest first
/// @param inSync by position, whether the other system sent the same within the tolerance
record DeliberateDifferences(List<Observation> timeline, BitSet inSync, Duration tolerance) {
  /// How far back a difference is looked for, which keeps the cost linear.
  private static final int MAX_EARLIER = 200;

  /// Returns the row as deliberate, or unchanged.
  ///
  /// @param index the position of Tocsin's notification, or of the copy if there is none
  Row apply(Row row, int index) {
    Optional<Difference> own = Difference.of(timeline.get(index));
    boolean isUnpaired = row.delay().isEmpty();
    if (isUnpaired && own.isPresent()) {
      return deliberate(row, own.get().text());
    }
    if (row.result() == Result.MATCHING
        || row.result() == Result.PENDING
        || !row.notification().diagnosis().isEmpty()) {
      return row;
    }
    Optional<Difference> cause =
        switch (row.result()) {
          case MISSING -> ofMissing(index);
          case LATE -> earlier(index).filter(each -> delays(each, index));
          default -> earlier(index);
        };
    return cause
        .map(each -> deliberate(row, "Follows from a difference: " + each.text()))
        .orElse(row);
  }

  private static Row deliberate(Row row, String reason) {
    return new Row(Result.DELIBERATE, row.notification(), row.delay(), reason);
  }

  /// The latest difference since the systems were last in sync.
  private Optional<Difference> earlier(int index) {
    for (int i = index - 1; i >= Math.max(0, index - MAX_EARLIER); i--) {
      Optional<Difference> found = Difference.of(timeline.get(i));
      if (inSync.get(i)) {
        break;
      }
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /// The end of a mute moves the group's timer. Any additional notification moves its repeats.
  private boolean delays(Difference cause, int own) {
    return cause == Difference.MUTE_ENDED
        || ownBefore(own).filter(timeline.get(own)::isEquivalent).isPresent();
  }

  private Optional<Difference> ofMissing(int index) {
    Observation copy = timeline.get(index);
    Optional<Observation> before = ownBefore(index);
    Optional<Observation> after = ownAfter(index);
    boolean hasChosenAlertToo =
        Stream.concat(before.stream(), after.filter(each -> isSoon(copy, each)).stream())
            .filter(each -> Difference.of(each).equals(Optional.of(Difference.CYCLE)))
            .anyMatch(each -> each.firing() > copy.firing());
    if (hasChosenAlertToo) {
      return Optional.of(Difference.CYCLE);
    }
    if (before.filter(copy::isEquivalent).isPresent()) {
      return earlier(index);
    }
    return after
        .filter(copy::isEquivalent)
        .flatMap(_ -> earlier(index))
        .filter(Difference.MUTE_ENDED::equals);
  }

  private boolean isSoon(Observation copy, Observation own) {
    return !own.at().isAfter(copy.at().plus(tolerance));
  }

  private Optional<Observation> ownBefore(int index) {
    return firstOwn(timeline.subList(0, index).reversed());
  }

  private Optional<Observation> ownAfter(int index) {
    return firstOwn(timeline.subList(index + 1, timeline.size()));
  }

  private static Optional<Observation> firstOwn(List<Observation> nearestFirst) {
    return nearestFirst.stream()
        .limit(MAX_EARLIER)
        .filter(each -> !each.fromAlertmanager())
        .findFirst();
  }
}
