package tocsin.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.notify.Integration;
import tocsin.routing.Route;
import tocsin.simulation.MutingStory.Span;

/// A model of what one integration gets for one group that is flushed only by `group_wait` and
/// `group_interval`, as in Alertmanager and release 0.7.0.
final class RegularFlushes {
  private final MutingStory story;
  private final Route route;
  private final Integration integration;
  private final boolean resolvesWhenMuted;
  private final List<Firing> sent = new ArrayList<>();
  private Set<Span> notified = Set.of();
  private Set<Span> unresolved = new HashSet<>();
  private Instant notifiedAt = Instant.EPOCH;

  /// The firing alerts of a notification, and its time in whole seconds.
  record Firing(long second, Set<Labels> alerts) {}

  RegularFlushes(
      MutingStory story, Route route, Integration integration, boolean resolvesWhenMuted) {
    this.story = story;
    this.route = route;
    this.integration = integration;
    this.resolvesWhenMuted =
        integration.closesIncidents() || (integration.sendResolved() && resolvesWhenMuted);
  }

  List<Firing> run(List<Span> alerts, Instant end) {
    var left = new ArrayList<>(alerts);
    left.sort(Comparator.comparing(Span::from));
    Instant at = Instant.MIN;
    while (!left.isEmpty()) {
      Instant first = left.getFirst().from();
      at = first.isAfter(at) ? first.plus(route.groupWait()) : at.plus(route.groupInterval());
      if (at.isAfter(end)) {
        break;
      }
      Instant now = at;
      flush(left.stream().filter(each -> each.from().isBefore(now)).toList(), now);
      left.removeIf(each -> each.to().isBefore(now));
    }
    return sent;
  }

  private void flush(List<Span> group, Instant at) {
    var firing = new HashSet<Span>();
    var resolved = new HashSet<Span>();
    var mutedOpen = new HashSet<Span>();
    for (Span alert : group) {
      boolean isMuted = story.isSuppressed(alert, at, at);
      boolean isOpen = unresolved.contains(alert);
      if (!alert.contains(at)) {
        boolean isListed = isOpen || integration.sendResolved();
        if (isMuted ? isOpen && resolvesWhenMuted : isListed) {
          resolved.add(alert);
        }
      } else if (!isMuted) {
        firing.add(alert);
      } else if (isOpen && resolvesWhenMuted) {
        mutedOpen.add(alert);
      }
    }
    boolean isDue;
    if (firing.isEmpty()) {
      isDue = !resolved.isEmpty() && !(integration.closesIncidents() && !mutedOpen.isEmpty());
    } else {
      isDue =
          !notified.containsAll(firing)
              || (integration.sendResolved() && !resolved.isEmpty())
              || !notifiedAt.plus(route.repeatInterval()).isAfter(at.minusMillis(1));
    }
    if (isDue) {
      notified = firing;
      notifiedAt = at;
      unresolved = mutedOpen;
      unresolved.addAll(firing);
    }
    if (isDue && !firing.isEmpty()) {
      sent.add(
          new Firing(
              at.getEpochSecond(), firing.stream().map(Span::labels).collect(Collectors.toSet())));
    }
  }
}
