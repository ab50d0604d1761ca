package tocsin.jepsen.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import tocsin.jepsen.check.Crashes.Delivery;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// Checks that each accepted alert is notified as firing and then as resolved. One duplicate is
/// allowed for each partition, and for each sender that died between a delivery and its log entry.
///
/// Only requests that the receiver accepted count. Delays exclude the time in which no member ran.
public final class PageChecker {
  private static final long ENOUGH = 5;

  /// An alert that resolves sooner need not be notified, because members may still be waiting for
  /// their peers.
  private static final Duration MIN_LIFETIME = Duration.ofSeconds(15);

  private static final Duration BOUND = Duration.ofSeconds(30);

  private PageChecker() {}

  private static final class Episode {
    private @Nullable Instant acknowledged;
    private @Nullable Instant resolved;
    private final List<Delivery> firingPages = new ArrayList<>();
    private final List<Instant> logged = new ArrayList<>();
    private final List<Instant> resolvedPages = new ArrayList<>();
  }

  public static Verdict check(History history) {
    Map<String, Episode> episodes = episodes(history);
    var outageHistory = new Outages(history);
    var crashes = new Crashes(history);
    var tally = new Tally();
    episodes.forEach((name, episode) -> judge(name, episode, outageHistory, crashes, tally));
    return Verdict.of("pages", tally.count("episodes"), ENOUGH, tally.findings, tally.measures);
  }

  private static final class Tally {
    private final List<String> findings = new ArrayList<>();
    private final SequencedMap<String, Long> measures = new LinkedHashMap<>();

    Tally() {
      for (String name :
          List.of(
              "episodes",
              "missed",
              "late",
              "duplicates",
              "duplicates not explained",
              "resolves missed",
              "flips",
              "worst delay ms")) {
        measures.put(name, 0L);
      }
    }

    void add(String name, long count) {
      measures.merge(name, count, Long::sum);
    }

    long count(String name) {
      return measures.getOrDefault(name, 0L);
    }

    void found(String name, String finding) {
      add(name, 1);
      findings.add(finding);
    }
  }

  private static void judge(
      String name, Episode episode, Outages outageHistory, Crashes crashes, Tally tally) {
    if (episode.acknowledged == null) {
      return;
    }
    Instant fired = episode.acknowledged;
    Instant resolved = episode.resolved == null ? Instant.MAX : episode.resolved;
    if (episode.firingPages.isEmpty()
        && episode.resolved != null
        && outageHistory.livedMillis(fired, resolved) < MIN_LIFETIME.toMillis()) {
      return;
    }
    tally.add("episodes", 1);
    if (episode.firingPages.isEmpty()) {
      tally.found("missed", name + " was acknowledged at " + fired + " and never notified");
      return;
    }
    long delayMillis = outageHistory.livedMillis(fired, episode.firingPages.getFirst().arrived());
    tally.measures.merge("worst delay ms", delayMillis, Math::max);
    if (delayMillis > BOUND.toMillis()) {
      tally.found("late", name + " was notified " + delayMillis + " ms after its acknowledgement");
    }
    Instant last = episode.firingPages.getLast().arrived();
    long allowed =
        outageHistory.during(fired, last) + crashes.explained(episode.firingPages, episode.logged);
    long extra = episode.firingPages.size() - 1L;
    tally.add("duplicates", extra);
    if (extra > allowed) {
      tally.found(
          "duplicates not explained",
          name
              + " was notified "
              + (extra + 1)
              + " times: "
              + episode.firingPages.stream()
                  .map(page -> page.sender() + " at " + page.arrived())
                  .toList());
    }
    checkResolution(name, episode, resolved, tally);
  }

  private static void checkResolution(String name, Episode episode, Instant resolved, Tally tally) {
    if (resolved.equals(Instant.MAX)) {
      return;
    }
    if (episode.resolvedPages.isEmpty()) {
      tally.found("resolves missed", name + " was notified as firing but never as resolved");
    } else if (episode.firingPages.getLast().arrived().isAfter(episode.resolvedPages.getFirst())) {
      tally.found("flips", name + " was notified as firing after its resolution");
    }
  }

  private static Map<String, Episode> episodes(History history) {
    var episodes = new LinkedHashMap<String, Episode>();
    for (Event event : history.of("pages")) {
      if (event.outcome() != Outcome.OK || event.key().isEmpty()) {
        continue;
      }
      Episode episode = episodes.computeIfAbsent(event.key(), _ -> new Episode());
      switch (event.kind()) {
        case "fire" -> episode.acknowledged = first(episode.acknowledged, event.at());
        case "resolve" -> episode.resolved = first(episode.resolved, event.at());
        case "notified-firing" -> episode.firingPages.add(delivery(event));
        case "logged" -> episode.logged.add(event.at());
        case "notified-resolved" -> episode.resolvedPages.add(event.at());
        default -> throw new IllegalArgumentException("a page event of kind " + event.kind());
      }
    }
    return episodes;
  }

  /// The detail starts with the time that the receiver took, if that was recorded.
  private static Delivery delivery(Event event) {
    String first = event.detail().split(" ", 2)[0];
    Duration took = first.startsWith("PT") ? Duration.parse(first) : Duration.ZERO;
    return new Delivery(event.member(), event.at(), event.at().plus(took));
  }

  private static Instant first(@Nullable Instant known, Instant seen) {
    return known == null ? seen : known;
  }
}
