package tocsin.rules.replicated;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.rules.AlertState;

/// The recent past of one alert of a rule. With the alert's current state, it gives the state at
/// any time that a rewind can start from.
///
/// @param hold a hold of release 0.3.0, which kept the alert's state; see `ReleasedState`
/// @param episodes the ended periods in which it was pending or firing, oldest first
/// @param notified the ended incidents that were sent, for members of release 0.3.0
public record AlertTimeline(
    Optional<Hold> hold, List<Episode> episodes, List<Span> notified, Instant updatedAt) {
  public static final AlertTimeline EMPTY =
      new AlertTimeline(Optional.empty(), List.of(), List.of(), Instant.EPOCH);

  /// An alert can end at most this often within the default number of evaluations that a rewind
  /// covers.
  private static final int MAX_ENTRIES = 120;

  /// The alert left the result at `since`. If it is pending, it came back at `returnedAt`.
  public record Hold(Instant since, Optional<Instant> returnedAt) {}

  /// A period that ended at the first evaluation at which the alert was not active.
  public record Episode(Instant activeAt, Optional<Instant> firedAt, Instant endedAt) {
    private Episode until(Instant end) {
      return endedAt.isAfter(end) ? new Episode(activeAt, firedAt.filter(end::isAfter), end) : this;
    }

    /// The episode that a step of the fold at `at` has ended.
    public static Optional<Episode> between(
        Optional<AlertState> before, Optional<AlertState> after, Instant at) {
      if (after.filter(state -> !(state instanceof AlertState.Resolved)).isPresent()) {
        return Optional.empty();
      }
      return switch (before.orElse(null)) {
        case AlertState.Pending pending ->
            Optional.of(new Episode(pending.activeAt(), Optional.empty(), at));
        case AlertState.Firing firing ->
            Optional.of(new Episode(firing.activeAt(), Optional.of(firing.firedAt()), at));
        case null, default -> Optional.empty();
      };
    }
  }

  /// An incident that has ended.
  public record Span(Instant start, Instant end) {
    public boolean overlaps(Span other) {
      return start.isBefore(other.end) && other.start.isBefore(end);
    }
  }

  public AlertTimeline {
    episodes = newest(episodes);
    notified = newest(notified);
  }

  private static <T> List<T> newest(List<T> entries) {
    return List.copyOf(entries.subList(Math.max(0, entries.size() - MAX_ENTRIES), entries.size()));
  }

  /// Adds an episode, in place of any that an earlier run of the same evaluations has left. One
  /// that began before it, as on the other side of a partition, keeps that part.
  public AlertTimeline with(Episode ended) {
    Instant start = ended.activeAt();
    Stream<Episode> before =
        episodes.stream()
            .filter(episode -> episode.activeAt().isBefore(start))
            .map(episode -> episode.until(start));
    return withEpisodes(Instant.MIN, Stream.concat(before, Stream.of(ended)).toList());
  }

  /// Replaces the episodes that end at or after a time.
  public AlertTimeline withEpisodes(Instant from, List<Episode> later) {
    List<Episode> all =
        Stream.concat(
                episodes.stream().filter(episode -> episode.endedAt().isBefore(from)),
                later.stream())
            .toList();
    return new AlertTimeline(Optional.empty(), all, notified, updatedAt);
  }

  public AlertTimeline withNotified(Span incident) {
    return new AlertTimeline(
        hold, episodes, Stream.concat(notified.stream(), Stream.of(incident)).toList(), updatedAt);
  }

  /// The timeline to store at `now`, without what ended before `oldest`.
  public AlertTimeline stored(Instant now, Instant oldest) {
    return new AlertTimeline(
        hold,
        episodes.stream().filter(episode -> episode.endedAt().isAfter(oldest)).toList(),
        notified.stream().filter(span -> span.end().isAfter(oldest)).toList(),
        now);
  }
}
