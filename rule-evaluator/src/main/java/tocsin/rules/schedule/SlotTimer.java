package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.loop.EventLoop;
import tocsin.rules.time.Slots;

/// Reports each evaluation time of a group one settle time after it, also across process pauses and
/// jumps of the wall clock. Confined to the rules loop.
final class SlotTimer {
  /// The settle time falls by at most this fraction of the interval in each evaluation.
  private static final int SETTLE_DECAY = 20;

  private final EventLoop loop;
  private final Slots slots;
  private final Duration interval;
  private final Supplier<Duration> wantedSettle;
  private final Listener listener;
  private EventLoop.@Nullable Timer timer;
  private Optional<Instant> lastSlot = Optional.empty();
  private Duration settle = Duration.ZERO;
  private boolean stopped;

  interface Listener {
    /// The times after `now` will come again.
    void clockSetBack(Instant now);

    /// Precedes [#onDue], while [SlotTimer#lastSlot()] is still the time before.
    void becomingDue(boolean afterPause);

    /// An evaluation is due.
    ///
    /// @param iterations the number of evaluation times since the last call, with this one
    void onDue(Instant slot, long iterations);
  }

  SlotTimer(
      EventLoop loop,
      Slots slots,
      Duration interval,
      Supplier<Duration> wantedSettle,
      Listener listener) {
    this.loop = loop;
    this.slots = slots;
    this.interval = interval;
    this.wantedSettle = wantedSettle;
    this.listener = listener;
  }

  /// Continues from the timer of the same group before a reload.
  void continueFrom(SlotTimer before) {
    settle = before.settle;
    if (before.interval.equals(interval)) {
      lastSlot = before.lastSlot;
    }
  }

  /// Returns the evaluation time before the first that it will report.
  ///
  /// @param resumes whether the times which are still settling are to come
  Instant start(boolean resumes) {
    settle = Collections.max(List.of(settle, wantedSettle.get()));
    Instant from = resumes ? loop.now().minus(settle) : loop.now();
    Instant last = lastSlot.orElse(slots.atOrBefore(from));
    lastSlot = Optional.of(last);
    arm(last.plus(interval));
    return last;
  }

  void stop() {
    stopped = true;
    if (timer != null) {
      timer.cancel();
    }
  }

  Optional<Instant> lastSlot() {
    return lastSlot;
  }

  Duration settle() {
    return settle;
  }

  private void arm(Instant next) {
    // The cap matters when the wall clock has briefly jumped back by hours.
    Duration left = Duration.between(loop.now(), next.plus(settle));
    timer = loop.after(left.compareTo(interval) < 0 ? left : interval, this::onTimer);
  }

  private void onTimer() {
    if (stopped) {
      return;
    }
    Instant clock = loop.now();
    if (clock.isBefore(lastSlot.orElseThrow())) {
      lastSlot = Optional.of(slots.atOrBefore(clock));
      listener.clockSetBack(clock);
    }
    // Falling slowly, the settle time never makes two evaluations due at once.
    settle =
        Collections.max(
            List.of(wantedSettle.get(), settle.minus(interval.dividedBy(SETTLE_DECAY))));
    Instant now = clock.minus(settle);
    Instant last = lastSlot.orElseThrow();
    Instant next = last.plus(interval);
    if (now.isBefore(next)) {
      arm(next);
      return;
    }
    Instant slot = slots.atOrBefore(now);
    arm(slot.plus(interval));
    // A late timer indicates a process pause, not a slow evaluation.
    listener.becomingDue(now.isAfter(next.plus(interval.dividedBy(10))));
    lastSlot = Optional.of(slot);
    listener.onDue(slot, Math.max(1, Duration.between(last, slot).dividedBy(interval)));
  }
}
