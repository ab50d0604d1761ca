package tocsin.jepsen.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// Checks that acknowledged writes survive: alerts on every member, and samples on the member that
/// accepted them.
public final class DurabilityChecker {
  private static final long ENOUGH = 10;

  private DurabilityChecker() {}

  public static Verdict alerts(History history) {
    return check(history, "alerts", "take", true);
  }

  public static Verdict samples(History history) {
    return check(history, "samples", "write", false);
  }

  private static Verdict check(History history, String workload, String kind, boolean shared) {
    var acknowledged = new LinkedHashMap<String, String>();
    var reads = new LinkedHashMap<String, Set<String>>();
    for (Event event : history.of(workload)) {
      if (event.outcome() != Outcome.OK) {
        continue;
      }
      if (event.kind().equals(kind)) {
        acknowledged.put(event.key(), event.member());
      } else if (event.kind().equals("read")) {
        reads.computeIfAbsent(event.member(), _ -> new LinkedHashSet<>()).add(event.key());
      }
    }
    var findings = new ArrayList<String>();
    for (Map.Entry<String, String> each : acknowledged.entrySet()) {
      for (Map.Entry<String, Set<String>> read : reads.entrySet()) {
        boolean asked = shared || read.getKey().equals(each.getValue());
        if (asked && !read.getValue().contains(each.getKey())) {
          findings.add(
              each.getKey()
                  + " was acknowledged by "
                  + each.getValue()
                  + " and is not on "
                  + read.getKey());
        }
      }
    }
    var measures = new LinkedHashMap<String, Long>();
    measures.put("acknowledged", (long) acknowledged.size());
    measures.put("members read", (long) reads.size());
    measures.put("lost", (long) findings.size());
    long seen = reads.isEmpty() ? 0 : acknowledged.size();
    return Verdict.of(workload, seen, ENOUGH, findings, measures);
  }
}
