package tocsin.jepsen.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// Checks that all members end with the same silences, and that every acknowledged creation, update
/// and expiry took effect.
public final class SilenceChecker {
  private static final long ENOUGH = 10;

  private SilenceChecker() {}

  public static Verdict check(History history) {
    List<Event> events = history.of("silences");
    Set<String> created = keys(events, "create", Outcome.OK);
    Set<String> expired = keys(events, "expire", Outcome.OK);
    Set<String> expiryTried = keys(events, "expire", Outcome.INVOKED);
    Map<String, Map<String, String>> reads = reads(events);
    var findings = new ArrayList<String>();
    long lost = 0;
    long revived = 0;
    for (Map.Entry<String, Map<String, String>> read : reads.entrySet()) {
      for (String name : created) {
        String state = read.getValue().getOrDefault(name, "absent");
        if (expired.contains(name)) {
          if (!state.equals("expired")) {
            if (isThere(state)) {
              revived++;
            } else {
              lost++;
            }
            findings.add(name + " was expired, yet is " + state + " on " + read.getKey());
          }
        } else if (!isThere(state) && !expiryTried.contains(name)) {
          lost++;
          findings.add(name + " was acknowledged, yet is " + state + " on " + read.getKey());
        }
      }
    }
    Map<String, Integer> changes = changes(events);
    List<String> undone = undone(events, changes, expiryTried);
    findings.addAll(undone);
    findings.addAll(disagreements(reads));
    var measures = new LinkedHashMap<String, Long>();
    measures.put("created", (long) created.size());
    measures.put("expired", (long) expired.size());
    measures.put("members read", (long) reads.size());
    measures.put("changed", (long) changes.size());
    measures.put("lost", lost);
    measures.put("changes lost", (long) undone.size());
    measures.put("revived", revived);
    return Verdict.of("silences", reads.isEmpty() ? 0 : created.size(), ENOUGH, findings, measures);
  }

  /// A silence is pending if the member that created it had a fast clock.
  private static boolean isThere(String state) {
    return state.equals("active") || state.equals("pending");
  }

  private static Set<String> keys(List<Event> events, String kind, Outcome outcome) {
    var keys = new LinkedHashSet<String>();
    for (Event event : events) {
      if (event.kind().equals(kind) && event.outcome() == outcome) {
        keys.add(event.key());
      }
    }
    return keys;
  }

  /// Acknowledged updates that a member lacks at the end.
  private static List<String> undone(
      List<Event> events, Map<String, Integer> changes, Set<String> expiryTried) {
    return events.stream()
        .filter(event -> event.kind().equals("read-changes"))
        .filter(event -> !expiryTried.contains(event.key()))
        .filter(event -> Integer.parseInt(event.detail()) < changes.getOrDefault(event.key(), 0))
        .map(event ->
            "change %d of %s was acknowledged, yet %s has change %s"
                .formatted(changes.get(event.key()), event.key(), event.member(), event.detail()))
        .toList();
  }

  /// The last acknowledged change of each.
  private static Map<String, Integer> changes(List<Event> events) {
    var changes = new HashMap<String, Integer>();
    for (String change : keys(events, "update", Outcome.OK)) {
      int space = change.indexOf(' ');
      changes.merge(
          change.substring(0, space), Integer.parseInt(change.substring(space + 1)), Math::max);
    }
    return changes;
  }

  private static Map<String, Map<String, String>> reads(List<Event> events) {
    var reads = new LinkedHashMap<String, Map<String, String>>();
    for (Event event : events) {
      if (event.kind().equals("read")) {
        reads
            .computeIfAbsent(event.member(), _ -> new HashMap<>())
            .put(event.key(), event.detail());
      }
    }
    return reads;
  }

  private static List<String> disagreements(Map<String, Map<String, String>> reads) {
    return Set.copyOf(reads.values()).size() > 1
        ? List.of("members disagree: " + differences(reads))
        : List.of();
  }

  private static String differences(Map<String, Map<String, String>> reads) {
    var names = new TreeSet<String>();
    reads.values().forEach(read -> names.addAll(read.keySet()));
    var differing = new ArrayList<String>();
    for (String name : names) {
      var states = new TreeSet<String>();
      reads.forEach((member, read) -> states.add(member + ":" + read.getOrDefault(name, "absent")));
      long distinct =
          reads.values().stream().map(read -> read.getOrDefault(name, "absent")).distinct().count();
      if (distinct > 1 && differing.size() < 5) {
        differing.add(name + " " + states);
      }
    }
    return String.join("; ", differing);
  }
}
