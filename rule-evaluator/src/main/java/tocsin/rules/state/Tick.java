package tocsin.rules.state;

import java.time.Duration;
import java.time.Instant;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.group.RuleGroup;

/// A scheduled evaluation.
///
/// @param owned whether the rules that need an owner run too
/// @param kind on time or caught up
/// @param quiet whether sending firing alerts is left to an evaluation that follows immediately
/// @param again whether it repeats an evaluation of a previous owner or process
/// @param settle how long after its time it is meant to start
public record Tick(
    Instant slot, boolean owned, Kind kind, boolean quiet, boolean again, Duration settle) {
  public static Tick inTime(Instant slot, boolean owned) {
    return new Tick(slot, owned, Kind.IN_TIME, false, false, Duration.ZERO);
  }

  public static Tick caughtUp(Instant slot, boolean quiet) {
    return new Tick(slot, true, Kind.CAUGHT_UP, quiet, false, Duration.ZERO);
  }

  public static Tick again(Instant slot) {
    return new Tick(slot, true, Kind.CAUGHT_UP, true, true, Duration.ZERO);
  }

  public Tick settledFor(Duration delay) {
    return new Tick(slot, owned, kind, quiet, again, delay);
  }

  /// When it is meant to start.
  public Instant start() {
    return slot.plus(settle);
  }

  public boolean isLate(Instant now, Duration interval) {
    return Duration.between(start(), now).compareTo(interval.dividedBy(2)) > 0;
  }

  /// A late evaluation of a shared group counts as caught up, because another member may have
  /// continued the group during a process pause.
  public Tick asOf(Instant now, RuleGroup group) {
    return group.isShared() && isLate(now, group.interval())
        ? new Tick(slot, owned, Kind.CAUGHT_UP, quiet, again, settle)
        : this;
  }

  /// Whether this is a missed evaluation that is being caught up.
  public boolean isPast() {
    return kind == Kind.CAUGHT_UP;
  }
}
