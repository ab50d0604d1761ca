package tocsin.jepsen.check;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.History;

/// Checks from their recorded series that rule groups keep being evaluated, and that no `for` timer
/// changes once all members are ready.
public final class RuleChecker {
  private static final long ENOUGH = 10;
  private static final long BOUND_MILLIS = 30_000;

  /// `ALERTS_FOR_STATE` has a resolution of one second.
  private static final double SAME = 1.5;

  private RuleChecker() {}

  public static Verdict check(History history) {
    List<Event> events = history.of("rules");
    Map<String, TreeSet<Long>> ticks = new LinkedHashMap<>();
    Map<String, TreeSet<Double>> since = new LinkedHashMap<>();
    Instant ready =
        history.of("cluster").stream()
            .filter(event -> event.kind().equals("ready"))
            .map(Event::at)
            .findFirst()
            .orElse(Instant.MIN);
    for (Event event : events) {
      if (event.kind().equals("tick")) {
        ticks
            .computeIfAbsent(event.key(), _ -> new TreeSet<>())
            .add(Long.parseLong(event.detail()));
      } else if (event.kind().equals("active-since") && !event.at().isBefore(ready)) {
        since
            .computeIfAbsent(event.key(), _ -> new TreeSet<>())
            .add(Double.parseDouble(event.detail()));
      }
    }
    var outageHistory = new Outages(history);
    var findings = new ArrayList<String>();
    long seen = 0;
    long worst = 0;
    for (Map.Entry<String, TreeSet<Long>> group : ticks.entrySet()) {
      seen += group.getValue().size();
      long gap = longestGap(group.getValue(), outageHistory);
      worst = Math.max(worst, gap);
      if (gap > BOUND_MILLIS) {
        findings.add("group " + group.getKey() + " was not evaluated for " + gap + " ms");
      }
    }
    long restarts = 0;
    for (Map.Entry<String, TreeSet<Double>> group : since.entrySet()) {
      if (group.getValue().last() - group.getValue().first() > SAME) {
        restarts++;
        findings.add("the for timer of group " + group.getKey() + " began at " + group.getValue());
      }
    }
    var measures = new LinkedHashMap<String, Long>();
    measures.put("groups", (long) ticks.size());
    measures.put("evaluations", seen);
    measures.put("longest gap ms", worst);
    measures.put("for timers reset", restarts);
    return Verdict.of("rules", since.isEmpty() ? 0 : seen, ENOUGH, findings, measures);
  }

  private static long longestGap(SortedSet<Long> ticks, Outages outageHistory) {
    long longest = 0;
    long last = ticks.first();
    for (long tick : ticks) {
      longest =
          Math.max(
              longest,
              outageHistory.livedMillis(Instant.ofEpochMilli(last), Instant.ofEpochMilli(tick)));
      last = tick;
    }
    return longest;
  }
}
