package tocsin.jepsen.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// Checks that each key's alert is as its last accepted event says, on all members, and that the
/// receiver's last message agrees.
///
/// The alert may also be as a later event with an unknown outcome says. It may fire if its last
/// trigger came just before its resolution, during a fault. It may be either if one of its events
/// came while a clock was wrong or a log was damaged.
public final class EventChecker {
  private static final long ENOUGH = 10;

  /// The tolerated difference between members' clocks, and a second for the request.
  private static final Duration DOUBT = Duration.ofSeconds(6);

  /// The time in which members meet again after a fault.
  private static final Duration REUNION = Duration.ofSeconds(15);

  private static final Set<String> ORDERLESS =
      Set.of("clock-jump", "clock-drift", "torn-tail", "corrupt-tail");

  private EventChecker() {}

  private static final class Key {
    boolean fires;
    boolean mayBeEither;
    boolean receiverHasItOpen;
    Instant sentAt = Instant.EPOCH;
    Instant triggeredAt = Instant.EPOCH;
  }

  private record Span(String fault, Instant from, Instant to) {}

  public static Verdict check(History history) {
    List<Span> faults = faults(history);
    Map<String, Key> keys = new TreeMap<>();
    Map<String, List<String>> reads = new TreeMap<>();
    for (Event event : history.of("events")) {
      if (event.kind().equals("read")) {
        reads.put(event.member(), List.of(event.detail().split(" ")));
      } else {
        apply(event, keys.computeIfAbsent(event.key(), _ -> new Key()), faults);
      }
    }
    var findings = new ArrayList<String>();
    keys.forEach((name, key) ->
        reads.forEach((member, firing) -> {
          boolean fires = firing.contains(name);
          String state = name + (fires ? " fires on " : " does not fire on ") + member;
          if (fires != key.fires && !key.mayBeEither) {
            findings.add(state + ", against its last accepted event");
          } else if (fires != key.receiverHasItOpen) {
            findings.add(state + ", against the receiver's last message");
          }
        }));
    long decided = keys.values().stream().filter(key -> !key.mayBeEither).count();
    var measures = new LinkedHashMap<String, Long>();
    measures.put("keys", (long) keys.size());
    measures.put("in doubt", keys.size() - decided);
    measures.put("wrong", (long) findings.size());
    return Verdict.of("events", reads.isEmpty() ? 0 : decided, ENOUGH, findings, measures);
  }

  private static void apply(Event event, Key key, List<Span> faults) {
    boolean isTrigger = event.kind().equals("trigger");
    if (event.kind().startsWith("notified-") && event.outcome() == Outcome.OK) {
      key.receiverHasItOpen = event.kind().equals("notified-firing");
    }
    if (!isTrigger && !event.kind().equals("resolve")) {
      return;
    }
    switch (event.outcome()) {
      case INVOKED -> key.sentAt = event.at();
      case FAILED -> {}
      case UNKNOWN -> key.mayBeEither |= key.fires != isTrigger;
      case OK -> {
        Instant since =
            key.triggeredAt.isAfter(key.sentAt.minus(DOUBT)) ? key.triggeredAt : key.sentAt;
        List<String> met =
            faults.stream()
                .filter(span -> span.from().isBefore(event.at()) && span.to().isAfter(since))
                .map(Span::fault)
                .toList();
        boolean isClose = since.equals(key.triggeredAt);
        key.mayBeEither =
            (!isTrigger && isClose && !met.isEmpty())
                || (key.mayBeEither && !isTrigger && !met.isEmpty())
                || met.stream().anyMatch(ORDERLESS::contains);
        key.fires = isTrigger;
        key.triggeredAt = isTrigger ? event.at() : key.triggeredAt;
      }
    }
  }

  /// The faults of members and of their network.
  private static List<Span> faults(History history) {
    var spans = new ArrayList<Span>();
    Map<String, Instant> open = new HashMap<>();
    for (Event event : history.of("faults")) {
      if (event.outcome() == Outcome.INVOKED) {
        open.put(event.kind(), event.at());
      } else if (open.containsKey(event.kind()) && !event.kind().matches("(receiver|storage)-.*")) {
        spans.add(new Span(event.kind(), open.remove(event.kind()), event.at().plus(REUNION)));
      }
    }
    return spans;
  }
}
