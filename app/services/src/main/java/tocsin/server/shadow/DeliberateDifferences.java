package tocsin.server.shadow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import tocsin.server.shadow.ShadowReport.Result;
import tocsin.server.shadow.ShadowReport.Row;

/// Finds the rows of one group that a [Difference] explains.
///
/// A difference has consequences: the two systems then have other timers and notification logs,
/// until they send the same at the same time again. Those never excuse a cause that a diagnosis has
/// found, alerts that Tocsin has not sent, or repeats that only one system sends.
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
    Observation sent = row.notification();
    Optional<Difference> own = Difference.of(sent);
    if (own.isPresent() && (!sent.fromAlertmanager() || row.result() == Result.MATCHING)) {
      return new Row(Result.DELIBERATE, sent, row.delay(), own.get().text());
    }
    List<Difference> causes = sinceInSync(index);
    own.ifPresent(causes::addFirst);
    boolean hasMovedTimer = causes.contains(Difference.MUTE_ENDED);
    Optional<Observation> next = ownAmong(timeline.subList(index + 1, timeline.size()));
    boolean isSentNext = next.filter(each -> covers(each, sent)).isPresent();
    boolean isSentSoon = isSentNext && !next.get().at().isAfter(sent.at().plus(tolerance));
    if (row.result() == Result.MISSING && isSentSoon) {
      Difference.of(next.get()).filter(Difference.CYCLE::equals).ifPresent(causes::add);
    }
    boolean follows =
        switch (row.result()) {
          case MISSING ->
              !isLoneRepeat(index)
                  && (wasSent(sent, index) || isSentSoon || (isSentNext && hasMovedTimer));
          case LATE -> wasSent(sent, index) || hasMovedTimer;
          case EXTRA -> !isLoneRepeat(index);
          case MATCHING, PENDING, DELIBERATE -> false;
        };
    if (!follows || causes.isEmpty() || sent.hasCause()) {
      return row;
    }
    String prefix = own.isPresent() ? "" : "Follows from a difference: ";
    return new Row(Result.DELIBERATE, sent, row.delay(), prefix + causes.getFirst().text());
  }

  /// The differences since the systems were last in sync, latest first.
  private List<Difference> sinceInSync(int index) {
    var found = new ArrayList<Difference>();
    for (int i = index - 1; i >= Math.max(0, index - MAX_EARLIER) && !inSync.get(i); i--) {
      Difference.of(timeline.get(i)).ifPresent(found::add);
    }
    return found;
  }

  /// Whether a system repeats alerts that both should send, and the other has sent nothing since
  /// its last time. The repeats of timers that were only moved take turns.
  private boolean isLoneRepeat(int index) {
    Observation sent = timeline.get(index);
    return index > 0 && sent.repeats(timeline.get(index - 1));
  }

  /// Whether Tocsin's last notification before a position had all that it should of a copy.
  private boolean wasSent(Observation copy, int index) {
    return copy.diagnosis().endsWith(Observation.NOTHING_NEW)
        || ownAmong(timeline.subList(0, index).reversed())
            .filter(own -> covers(own, copy))
            .isPresent();
  }

  private static boolean covers(Observation own, Observation copy) {
    boolean hasChosenAlert = Difference.of(own).equals(Optional.of(Difference.CYCLE));
    return own.isEquivalent(copy) || (hasChosenAlert && own.firing() > copy.firing());
  }

  private static Optional<Observation> ownAmong(List<Observation> nearestFirst) {
    return nearestFirst.stream()
        .limit(MAX_EARLIER)
        .filter(each -> !each.fromAlertmanager())
        .findFirst();
  }
}
