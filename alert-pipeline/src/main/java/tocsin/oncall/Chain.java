package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Whom the alerts of one receiver reach, and when.
///
/// @param pages those that are due or will be, earliest first
/// @param hasFailed whether every step and fallback was due, and has reached nobody
/// @param schedules those that chose the people
/// @param changesAt the next handoff or timeout, after which the pages may be others
public record Chain(
    List<Page> pages, boolean hasFailed, Set<String> schedules, Optional<Instant> changesAt) {
  /// Whether a step or fallback has been delivered.
  public boolean hasReached(Deliveries deliveries, Instant now) {
    return steps().stream()
        .anyMatch(page ->
            !page.first().isAfter(now)
                && deliveries.wasSent(page.receiver(), page.servedFrom())
                && deliveries.failedFrom(page.receiver(), page.first()).isEmpty());
  }

  private List<Page> steps() {
    List<Page> steps =
        pages.stream().filter(page -> !(page.cause() instanceof Page.Routed)).toList();
    return steps.isEmpty() ? pages : steps;
  }

  /// The pages that have become due by a time.
  public List<Page> due(Instant now) {
    return pages.stream().filter(page -> !page.first().isAfter(now)).toList();
  }

  /// The pages of the earliest step. The receiver's own integrations count if there is no other.
  public List<Page> firstStep() {
    List<Page> steps = steps();
    return steps.stream().filter(page -> page.first().equals(steps.getFirst().first())).toList();
  }

  /// Adds the pages of somebody whom the chain names, as if theirs were the first step.
  ///
  /// @param start that of this chain
  /// @param startingAt gives the same chain with another start
  public Chain alsoAtOnce(
      Predicate<Page> isTheirs, Instant start, Function<Instant, Chain> startingAt) {
    Duration wait =
        pages.stream()
            .filter(isTheirs)
            .findFirst()
            .map(theirs -> Duration.between(pages.getFirst().first(), theirs.first()))
            .orElse(Duration.ZERO);
    if (wait.isZero()) {
      return this;
    }
    Stream<Page> early = startingAt.apply(start.minus(wait)).pages.stream().filter(isTheirs);
    return new Chain(
        Stream.concat(pages.stream(), early).sorted(Comparator.comparing(Page::first)).toList(),
        hasFailed,
        schedules,
        changesAt);
  }
}
