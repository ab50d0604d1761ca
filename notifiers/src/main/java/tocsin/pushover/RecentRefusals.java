package tocsin.pushover;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tocsin.notify.SendResult;

/// Remembers the recipients that Pushover keeps refusing. It blocks an address that repeats such
/// requests, which would end everybody's pages. Thread-safe.
final class RecentRefusals {
  /// Refusals in a row after which requests stop.
  private static final int LIMIT = 3;

  /// Longer delays pages after an account was repaired; shorter risks the block.
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /// Keys can be templates. Beyond this number, all are forgotten.
  private static final int MAX_RECIPIENTS = 1_000;

  private final Map<String, Streak> streaks = new ConcurrentHashMap<>();

  private record Streak(int count, Instant at, SendResult.Refused last) {}

  /// The result to report instead of making a request, if there is one.
  Optional<SendResult> of(String recipient, Instant now) {
    return Optional.ofNullable(streaks.get(recipient))
        .filter(streak ->
            streak.count() >= LIMIT
                && Duration.between(streak.at(), now).abs().compareTo(PAUSE) < 0)
        .map(Streak::last)
        .map(last ->
            new SendResult.Refused(
                last.reason(),
                "not sent, because Pushover refused this recipient less than a"
                    + " minute ago: "
                    + last.cause()));
  }

  void refused(String recipient, Instant now, SendResult.Refused result) {
    streaks.compute(
        recipient, (_, before) -> new Streak(before == null ? 1 : before.count() + 1, now, result));
    if (streaks.size() > MAX_RECIPIENTS) {
      streaks.clear();
    }
  }

  void accepted(String recipient) {
    streaks.remove(recipient);
  }
}
