package tocsin.notify;

import java.time.Duration;
import java.util.function.LongConsumer;
import tocsin.loop.EventLoop;

/// Keeps a condition that affects many notifications from filling the log. Its first occurrence is
/// logged, and the further ones are counted until the condition ends. Confined to its loop.
final class RepeatedWarning {
  /// The condition has ended if it does not occur between two checks.
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  /// A lasting condition has its count logged after this many checks.
  private static final int MAX_CHECKS = 15;

  private final EventLoop loop;
  private final LongConsumer logCount;
  private boolean active;
  private long repeats;

  /// @param logCount gets the number of occurrences that were not logged, if there are any
  RepeatedWarning(EventLoop loop, LongConsumer logCount) {
    this.loop = loop;
    this.logCount = logCount;
  }

  /// Counts an occurrence, and returns whether the caller should log it.
  boolean occurred() {
    if (active) {
      repeats++;
      return false;
    }
    active = true;
    repeats = 0;
    checkLater(1);
    return true;
  }

  private void checkLater(int check) {
    long before = repeats;
    loop.after(
        CHECK_INTERVAL,
        () -> {
          active = repeats > before && check < MAX_CHECKS;
          if (active) {
            checkLater(check + 1);
          } else if (repeats > 0) {
            logCount.accept(repeats);
          }
        });
  }
}
