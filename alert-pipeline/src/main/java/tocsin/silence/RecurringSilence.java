package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Matcher;

/// A silence that applies in every window of a schedule.
///
/// @param name unique in the cluster

public record RecurringSilence(
    String name,
    List<Matcher> matchers,
    SilenceWindows schedule,
    String createdBy,
    String comment) {
  /// Long enough to include a leap day.
  private static final Duration HORIZON = Duration.ofDays(4 * 366);

  private static final int MAX_TIME_RANGES = 100;
  private static final int MAX_BYTES = 64 << 10;

  /// Copies the list.
  public RecurringSilence {
    matchers = List.copyOf(matchers);
  }

  /// The windows of the next four years, including one in progress.
  public Stream<SilenceWindows.Window> upcoming(Instant now) {
    return schedule.windows(now, HORIZON);
  }

  /// Why it cannot be saved, if it cannot. This visits every upcoming window, so do not call it on
  /// a loop.
  public Optional<String> problem(SilencePolicy policy, Instant now) {
    return formatProblem()
        .or(() -> {
          Duration longest =
              upcoming(now)
                  .map(SilenceWindows.Window::length)
                  .max(Comparator.naturalOrder())
                  .orElse(Duration.ZERO);
          return longest.compareTo(SilenceWindows.MAX_WINDOW) > 0
              ? Optional.of("the time intervals match for over a year without a break")
              : policy.violation(matchers, comment, longest);
        });
  }

  private Optional<String> formatProblem() {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,99}")) {
      return Optional.of(
          "the name must be 1 to 100 ASCII letters, digits, '.', '_' or '-', and start"
              + " with a letter or digit");
    }
    if (createdBy.isBlank() || comment.isBlank()) {
      return Optional.of("an author and a comment are required");
    }
    if (matchers.isEmpty() || schedule.intervals().isEmpty()) {
      return Optional.of("at least one matcher and one time interval are required");
    }
    int ranges =
        schedule.intervals().stream()
            .mapToInt(each -> Math.max(1, each.times().map(List::size).orElse(0)))
            .sum();
    if (ranges > MAX_TIME_RANGES) {
      return Optional.of("at most " + MAX_TIME_RANGES + " time ranges are allowed");
    }
    if (RecurringCodec.encode(this).length > MAX_BYTES) {
      return Optional.of("a recurring silence must not exceed " + MAX_BYTES + " bytes");
    }
    return SilenceRules.matcherProblem(matchers);
  }
}
