package tocsin.jepsen.check;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// Checks that a silence mutes alerts that start five seconds after its acknowledgement, unless
/// there was a partition.
public final class MutingChecker {
  private static final long ENOUGH = 3;

  private MutingChecker() {}

  public static Verdict check(History history) {
    var outageHistory = new Outages(history);
    Map<String, Instant> silenced = new HashMap<>();
    var findings = new ArrayList<String>();
    long notificationCount = 0;
    for (Event event : history.of("quiet")) {
      if (event.outcome() != Outcome.OK) {
        continue;
      }
      if (event.kind().equals("silence")) {
        silenced.put(event.key(), event.at());
      } else if (event.kind().equals("notified-firing")) {
        notificationCount++;
        Instant since = silenced.get(event.key());
        if (since != null && outageHistory.during(since, event.at()) == 0) {
          findings.add(
              event.key() + " was silenced at " + since + ", and notified at " + event.at());
        }
      }
    }
    var measures = new LinkedHashMap<String, Long>();
    measures.put("silenced", (long) silenced.size());
    measures.put("notified", notificationCount);
    measures.put("notified without a partition", (long) findings.size());
    return Verdict.of("quiet", silenced.size(), ENOUGH, findings, measures);
  }
}
