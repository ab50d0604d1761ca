package tocsin.events;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import tocsin.labels.Fingerprint;
import tocsin.replica.Replication;

/// The last events of one key, from which every member derives whether its alert fires.
///
/// An event is dated after all events that its member has seen, and ends the triggers among them. A
/// resolution also ends the triggers that it has not seen, if they are older than any difference
/// between members' clocks explains. The order of the others is in doubt, so they stay open.
///
/// @param triggers the last one that each member has accepted
/// @param reported the latest incident whose end a webhook has reported, on its sender's clock
public record EventRecord(
    Map<String, Trigger> triggers, Optional<Resolution> resolution, Optional<Span> reported) {
  static final EventRecord NONE = new EventRecord(Map.of(), Optional.empty(), Optional.empty());

  // The texts only break ties, which takes a member that has lost its disk.
  private static final Comparator<Trigger> TRIGGERS =
      Comparator.comparing(Trigger::at)
          .thenComparing(Trigger::hasEnded)
          .thenComparing(Trigger::toString);
  private static final Comparator<Resolution> RESOLUTIONS =
      Comparator.comparing(Resolution::at).thenComparing(Resolution::reason);
  private static final Comparator<Span> SPANS =
      Comparator.comparing(Span::end).thenComparing(Span::start);

  /// @param until when its alert expires
  /// @param origin empty unless it came from a webhook
  record Trigger(
      Instant at,
      Fingerprint alert,
      Instant until,
      Optional<WebhookOrigin> origin,
      boolean hasEnded) {
    Trigger ended() {
      return new Trigger(at, alert, until, Optional.empty(), true);
    }

    /// The same trigger with an earlier expiry. It replaces this one, but no later event.
    Trigger expiringAt(Instant time) {
      return new Trigger(at.plusNanos(1_000), alert, time, origin, hasEnded);
    }

    /// The start of its incident on the sender's clock, if the sender gave one.
    Optional<Instant> sentStart() {
      return origin.flatMap(WebhookOrigin::start);
    }
  }

  /// @param reason the last line of the alert's description
  record Resolution(Instant at, String reason) {
    /// What happened before this time is earlier on the clock of any member.
    Instant certainlyAfter() {
      return at.minus(Replication.CLOCKS_APART);
    }
  }

  record Span(Instant start, Instant end) {}

  EventRecord merge(EventRecord other) {
    var all = new TreeMap<>(triggers);
    other.triggers.forEach(
        (member, trigger) -> all.merge(member, trigger, BinaryOperator.maxBy(TRIGGERS)));
    return new EventRecord(
        all,
        Stream.concat(resolution.stream(), other.resolution.stream()).max(RESOLUTIONS),
        Stream.concat(reported.stream(), other.reported.stream()).max(SPANS));
  }

  /// The time of the last event.
  Instant last() {
    return Stream.concat(
            triggers.values().stream().map(Trigger::at), resolution.stream().map(Resolution::at))
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /// The triggers that no event has ended, oldest first. They may have expired.
  List<Trigger> open() {
    return triggers.values().stream().filter(this::isOpen).sorted(TRIGGERS).toList();
  }

  private boolean isOpen(Trigger trigger) {
    if (trigger.hasEnded()) {
      return false;
    }
    if (resolution.isEmpty() || !trigger.at().isBefore(resolution.get().certainlyAfter())) {
      return true;
    }
    // The resolution may be a late copy that is about an earlier incident.
    return reported.isPresent()
        && trigger.sentStart().filter(reported.get().end()::isBefore).isPresent();
  }

  /// The record after a member has accepted a trigger.
  EventRecord triggered(String member, Trigger trigger) {
    Map<String, Trigger> all = endedTriggers();
    all.put(member, trigger);
    return new EventRecord(all, resolution, reported);
  }

  /// The record after a member has accepted a resolution.
  EventRecord resolved(Resolution next, Optional<Span> incident) {
    return merge(new EventRecord(endedTriggers(), Optional.of(next), incident));
  }

  /// The record whose open triggers expire at some time at the latest.
  EventRecord expiringBy(Instant limit) {
    var all = new TreeMap<>(triggers);
    all.replaceAll(
        (_, each) -> isOpen(each) && each.until().isAfter(limit) ? each.expiringAt(limit) : each);
    return new EventRecord(all, resolution, reported);
  }

  private Map<String, Trigger> endedTriggers() {
    var all = new TreeMap<>(triggers);
    all.replaceAll((_, trigger) -> trigger.ended());
    return all;
  }
}
