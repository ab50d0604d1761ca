package tocsin.simulation;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;

/// Receivers that refuse a message which names a marked alert, or has too many alerts. It has
/// random numbers of its own, so a seed of the scenario has the same faults with and without it.
final class ContentFilter {
  private static final String MARK = "spam";
  private static final int MAX_BURST = 6;

  private final SplittableRandom random;
  private final boolean marksAlerts;
  private final int maxAlerts;
  private boolean isOn;
  private int refusals;

  private ContentFilter(long seed, boolean isOn) {
    this.random = new SplittableRandom(seed).split();
    this.isOn = isOn;
    this.marksAlerts = random.nextInt(3) > 0;
    this.maxAlerts = marksAlerts && random.nextBoolean() ? Integer.MAX_VALUE : random.nextInt(2, 5);
  }

  static ContentFilter none() {
    return new ContentFilter(0, false);
  }

  static ContentFilter random(long seed) {
    return new ContentFilter(seed, true);
  }

  /// The instances that start to fire together, some of them marked.
  List<String> instances(String name) {
    if (!isOn) {
      return List.of(name);
    }
    return IntStream.range(0, random.nextInt(3) == 0 ? random.nextInt(2, MAX_BURST) : 1)
        .mapToObj(i -> name + "-" + i + (marksAlerts && random.nextInt(4) == 0 ? MARK : ""))
        .toList();
  }

  boolean accepts(Episode alert) {
    return !isMarked(alert.labels());
  }

  private static boolean isMarked(Labels alert) {
    return alert.get("instance").endsWith(MARK);
  }

  SendResult answer(Notification notification) {
    boolean isTooLarge = notification.alerts().size() > maxAlerts;
    if (isOn
        && (isTooLarge
            || notification.alerts().stream().anyMatch(alert -> isMarked(alert.labels())))) {
      refusals++;
      return new SendResult.Refused(
          SendResult.FailureReason.CLIENT_ERROR, isTooLarge ? "413" : "400");
    }
    return new SendResult.Delivered(Map.of(), "ok");
  }

  boolean isOn() {
    return isOn;
  }

  void turnOff() {
    isOn = false;
  }

  int refusals() {
    return refusals;
  }

  @Override
  public String toString() {
    return isOn
        ? "marks alerts: %s, takes at most %d".formatted(marksAlerts, maxAlerts)
        : "no filter";
  }
}
