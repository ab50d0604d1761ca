package tocsin.oncall;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    List<Page> steps =
        pages.stream().filter(page -> !(page.cause() instanceof Page.Routed)).toList();
    return (steps.isEmpty() ? pages : steps)
        .stream()
            .anyMatch(page ->
                !page.first().isAfter(now)
                    && deliveries.wasSent(page.receiver(), page.servedFrom())
                    && deliveries.failedFrom(page.receiver(), page.first()).isEmpty());
  }

  /// The pages that have become due by a time.
  public List<Page> due(Instant now) {
    return pages.stream().filter(page -> !page.first().isAfter(now)).toList();
  }
}
