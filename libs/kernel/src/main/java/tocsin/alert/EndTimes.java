package tocsin.alert;

import java.time.Instant;

/// What the end of an alert from a rule says besides a time. `AlertSink` and stored entries have no
/// fields for it.
///
/// | The end is                    | Meaning                                                       |
/// |-------------------------------|---------------------------------------------------------------|
/// | a millisecond after the start | withdrawn: a rewind has shown that the alert never fired      |
/// | before the update time        | late: it comes from a hold, a rewind or a missed evaluation   |
public final class EndTimes {
  private EndTimes() {}

  /// Having next to no length, a withdrawn alert inhibits no incident that a rewind finds.
  public static Instant withdrawnEnd(Instant start) {
    return start.plusMillis(1);
  }

  public static boolean isWithdrawn(Instant start, Instant end) {
    return !withdrawnEnd(start).isBefore(end);
  }

  /// The first update time that marks any end from this evaluation as late, even a withdrawn one.
  public static Instant lateUpdate(Instant evaluation) {
    return withdrawnEnd(evaluation).plusMillis(1);
  }

  /// Rules date any other resolution at the end itself, however long the evaluation took.
  public static boolean isLate(Alert ended) {
    return ended.endsAt().isBefore(ended.updatedAt());
  }
}
