package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.server.replay.Night;

/// How much each rule and receiver notified in a time range. A notification is one delivery with
/// firing alerts to one integration.
///
/// @param unacknowledged the notifications of which nobody acknowledged any alert
/// @param rules by alert name, noisiest first; a notification counts for each name in it
/// @param people the sums of their receivers, noisiest first
/// @param days each date in the night's time zone
/// @param hours each hour of the day
/// @param warnings the reasons that the report may be incomplete
public record NoiseReport(
    Instant since,
    Instant until,
    Night night,
    Count total,
    int unacknowledged,
    List<Rule> rules,
    List<Count> receivers,
    List<Count> people,
    List<Count> days,
    List<Count> hours,
    List<Flapping> flapping,
    Optional<Timing> timeToAcknowledge,
    Optional<Timing> timeToResolve,
    List<String> warnings) {
  /// The notifications of a rule, receiver, person, day or hour.
  public record Count(String name, int notifications, int atNight) {
    Count plus(Count other) {
      return new Count(name, notifications + other.notifications, atNight + other.atNight);
    }
  }

  /// The alerts of one name.
  ///
  /// @param fired how often one started firing
  /// @param flaps how often one did so within an hour of resolving
  /// @param replay the path, below the root, of the page that replays a change to it
  public record Rule(
      Count count,
      List<Count> receivers,
      int fired,
      int flaps,
      Optional<Timing> timeToAcknowledge,
      Optional<Timing> timeToResolve,
      String replay) {}

  /// An alert that repeatedly fired again within an hour of resolving.
  public record Flapping(Labels labels, int flaps) {}

  /// A summary of durations, each measured from an alert's arrival.
  public record Timing(int count, Duration median, Duration p90) {
    static Optional<Timing> of(Stream<Duration> durations) {
      List<Duration> sorted = durations.sorted().toList();
      int size = sorted.size();
      return size == 0
          ? Optional.empty()
          : Optional.of(
              new Timing(
                  size, sorted.get((size - 1) / 2), sorted.get(Math.ceilDiv(size * 9, 10) - 1)));
    }
  }

  /// One sentence with the totals and the noisiest rule.
  public String summary() {
    String sentence =
        "%d notification%s, %d at night (%s)"
            .formatted(
                total.notifications(),
                total.notifications() == 1 ? "" : "s",
                total.atNight(),
                night);
    return total.notifications() == 0
        ? sentence
        : "%s; the noisiest rule is %s with %d"
            .formatted(
                sentence,
                rules.getFirst().count().name(),
                rules.getFirst().count().notifications());
  }
}
