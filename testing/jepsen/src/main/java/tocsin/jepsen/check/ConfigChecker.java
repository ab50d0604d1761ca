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
import java.util.TreeSet;
import java.util.stream.Collectors;
import tocsin.jepsen.fault.Fault;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Http;

/// Checks that all members end with the same rule groups, and that each group is as a write left it
/// which no acknowledged write followed.
///
/// A write whose outcome is unknown may take effect at any later time, as it does on a paused
/// member.
public final class ConfigChecker {
  private static final long ENOUGH = 10;
  private static final String ABSENT = "absent";

  /// Members order writes by the millisecond.
  private static final Duration TIE = Duration.ofMillis(2);

  private ConfigChecker() {}

  /// @param value the group's expression, or [#ABSENT] for a deletion
  private record Write(String value, String member, Instant from, Instant to, Outcome outcome) {}

  /// The time during which a fault affected a member.
  private record Affected(String member, Instant from, Instant to) {
    boolean covers(Write write) {
      return member.equals(write.member())
          && !write.to().isBefore(from)
          && !write.from().isAfter(to);
    }
  }

  public static Verdict check(History history) {
    List<Event> events = history.of("configs");
    List<Affected> skewed = affected(history, Fault.CLOCK_JUMP, Fault.CLOCK_DRIFT);
    Map<String, List<Write>> writes =
        writes(events, affected(history, Fault.TORN_TAIL, Fault.CORRUPT_TAIL));
    Map<String, Map<String, String>> lists = lists(events);
    var groups = new TreeSet<>(writes.keySet());
    lists.values().forEach(list -> groups.addAll(list.keySet()));
    var findings = new ArrayList<String>();
    for (String group : groups) {
      Set<String> possible = possible(writes.getOrDefault(group, List.of()), skewed);
      var found = new TreeMap<String, List<String>>();
      lists.forEach((name, list) ->
          found
              .computeIfAbsent(list.getOrDefault(group, ABSENT), _ -> new ArrayList<>())
              .add(name));
      if (!possible.containsAll(found.keySet())) {
        findings.add(group + " must be " + String.join(" or ", possible) + ": " + found);
      } else if (found.size() > 1) {
        findings.add("members disagree on " + group + ": " + found);
      }
    }
    List<Write> all = writes.values().stream().flatMap(List::stream).toList();
    List<Write> acknowledged = with(Outcome.OK, all);
    long deleted = acknowledged.stream().filter(each -> each.value().equals(ABSENT)).count();
    long posted = acknowledged.size() - deleted;
    var measures = new LinkedHashMap<String, Long>();
    measures.put("posted", posted);
    measures.put("deleted", deleted);
    measures.put("unknown", (long) with(Outcome.UNKNOWN, all).size());
    measures.put("refused", (long) with(Outcome.FAILED, all).size());
    measures.put("lists read", (long) lists.size());
    measures.put("wrong groups", (long) findings.size());
    long seen = lists.isEmpty() || deleted == 0 ? 0 : acknowledged.size();
    return Verdict.of("configs", seen, ENOUGH, findings, measures);
  }

  /// The values that a group may end with.
  ///
  /// Once a wrong clock has dated a version, only writes to the same member are sure to be ordered,
  /// because another member may not have seen the earlier one.
  private static Set<String> possible(List<Write> writes, List<Affected> skewed) {
    List<Write> acknowledged = with(Outcome.OK, writes);
    List<Write> unknown = with(Outcome.UNKNOWN, writes);
    boolean clocksAgree =
        skewed.stream()
            .noneMatch(fault ->
                acknowledged.stream().anyMatch(fault::covers)
                    || unknown.stream().anyMatch(fault::covers));
    Set<String> possible =
        unknown.stream().map(Write::value).collect(Collectors.toCollection(TreeSet::new));
    for (Write write : acknowledged) {
      if (acknowledged.stream().noneMatch(later -> replaces(later, write, clocksAgree))) {
        possible.add(write.value());
      }
    }
    if (acknowledged.isEmpty()) {
      possible.add(ABSENT);
    }
    return possible;
  }

  private static boolean replaces(Write later, Write earlier, boolean clocksAgree) {
    return later.member().equals(earlier.member())
        ? later.from().isAfter(earlier.to())
        : clocksAgree && later.from().isAfter(earlier.to().plus(TIE));
  }

  private static List<Write> with(Outcome outcome, List<Write> writes) {
    return writes.stream().filter(write -> write.outcome() == outcome).toList();
  }

  /// The writes of each group. One that a member acknowledged as its log was being damaged counts
  /// as unknown, because a simultaneous fault may have left that member alone with it.
  private static Map<String, List<Write>> writes(List<Event> events, List<Affected> damaged) {
    var writes = new HashMap<String, List<Write>>();
    for (Event event : events) {
      if (event.kind().equals("read")) {
        continue;
      }
      String[] key = event.key().split(" ", 2);
      String value = event.kind().equals("post") ? key[1] : ABSENT;
      List<Write> ofGroup = writes.computeIfAbsent(key[0], _ -> new ArrayList<>());
      if (event.outcome() == Outcome.INVOKED) {
        ofGroup.add(new Write(value, event.member(), event.at(), Instant.MAX, Outcome.UNKNOWN));
      } else {
        // The writes of a group do not overlap, so this ends the last one.
        Instant from = ofGroup.getLast().from();
        var ended = new Write(value, event.member(), from, event.at(), event.outcome());
        if (event.outcome() != Outcome.OK
            || damaged.stream().noneMatch(fault -> fault.covers(ended))) {
          ofGroup.set(ofGroup.size() - 1, ended);
        }
      }
    }
    return writes;
  }

  /// The event that ends one of these faults names its member first.
  private static List<Affected> affected(History history, Fault... faults) {
    var affected = new ArrayList<Affected>();
    for (Fault fault : faults) {
      Instant from = Instant.MIN;
      for (Event event : history.of("faults")) {
        if (!event.kind().equals(fault.word())) {
          continue;
        }
        if (event.outcome() == Outcome.INVOKED) {
          from = event.at();
        } else {
          String member = event.detail().replaceFirst("^(?:divides )?(\\S+).*", "$1");
          affected.add(new Affected(member, from, event.at()));
        }
      }
    }
    return affected;
  }

  /// The final lists, by names such as `stored on a`.
  private static Map<String, Map<String, String>> lists(List<Event> events) {
    var lists = new LinkedHashMap<String, Map<String, String>>();
    for (Event event : events) {
      if (event.kind().equals("read")) {
        var list = new HashMap<String, String>();
        Http.parse(event.detail())
            .properties()
            .forEach(group -> list.put(group.getKey(), group.getValue().asText()));
        lists.put(event.key() + " on " + event.member(), list);
      }
    }
    return lists;
  }
}
