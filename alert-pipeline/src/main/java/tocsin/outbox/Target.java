package tocsin.outbox;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The failure state and the [Pace] of one target: a destination, or one URL of a templated
/// destination. Each failure halves its concurrency limit and each success doubles it.
final class Target<V> {
  /// Consecutive failures after which a target counts as down.
  private static final int DOWN_AFTER_FAILURES = 3;

  private final String id;
  private final Set<V> backingOff = new LinkedHashSet<>();
  private final Pace pace = new Pace();
  private int maxConcurrency;
  private int concurrency;
  private int failures;
  private int firstAttemptsInFlight;
  private int inFlight;
  private int deliveries;

  Target(String id, int maxConcurrency) {
    this.id = id;
    this.maxConcurrency = maxConcurrency;
    this.concurrency = maxConcurrency;
  }

  String id() {
    return id;
  }

  int inFlight() {
    return inFlight;
  }

  Pace pace() {
    return pace;
  }

  boolean hasFailures() {
    return failures > 0;
  }

  /// Whether it is throttled, and has too few deliveries to find its own rate.
  boolean isThrottledAlone() {
    return deliveries == 1 && pace.isThrottled() && !hasFailures();
  }

  boolean isDown() {
    return failures >= DOWN_AFTER_FAILURES;
  }

  boolean isLimited() {
    return concurrency < maxConcurrency;
  }

  /// Retries in flight do not count against a first attempt, because they may all be hanging.
  boolean hasRoomFor(boolean retry) {
    return (retry ? inFlight : firstAttemptsInFlight) < concurrency;
  }

  void started(boolean retry) {
    inFlight++;
    firstAttemptsInFlight += retry ? 0 : 1;
  }

  void ended(boolean retry) {
    inFlight--;
    firstAttemptsInFlight -= retry ? 0 : 1;
  }

  void failed() {
    failures = Math.min(DOWN_AFTER_FAILURES, failures + 1);
    concurrency = Math.max(1, concurrency / 2);
  }

  void responded() {
    failures = 0;
    concurrency = (int) Math.min(maxConcurrency, concurrency * 2L);
  }

  void markDown() {
    failures = DOWN_AFTER_FAILURES;
    concurrency = 1;
  }

  void reset() {
    failures = 0;
    concurrency = maxConcurrency;
  }

  void limitTo(int newMaximum) {
    maxConcurrency = newMaximum;
    concurrency = isDown() ? 1 : newMaximum;
  }

  void attach() {
    deliveries++;
  }

  void detach(V delivery) {
    deliveries--;
    backingOff.remove(delivery);
  }

  boolean isUnused() {
    return deliveries == 0 && inFlight == 0;
  }

  void backOff(V delivery) {
    backingOff.add(delivery);
  }

  /// Removes and returns the deliveries that are backing off.
  List<V> endBackoffs() {
    List<V> ended = List.copyOf(backingOff);
    backingOff.clear();
    return ended;
  }
}
