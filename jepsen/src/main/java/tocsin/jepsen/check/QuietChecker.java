package tocsin.jepsen.check;

import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// Checks that a silence mutes alerts that start five seconds after its acknowledgement, unless
/// there was a partition.
public final class QuietChecker {
    private static final long ENOUGH = 3;

    private QuietChecker() {}

    public static Verdict check(History history) {
        var divisions = new Divisions(history);
        Map<String, Instant> silenced = new HashMap<>();
        var findings = new ArrayList<String>();
        long told = 0;
        for (Event event : history.of("quiet")) {
            if (event.outcome() != Outcome.OK) {
                continue;
            }
            if (event.kind().equals("silence")) {
                silenced.put(event.key(), event.at());
            } else if (event.kind().equals("notified-firing")) {
                told++;
                Instant since = silenced.get(event.key());
                if (since != null && divisions.during(since, event.at()) == 0) {
                    findings.add(
                            event.key()
                                    + " was silenced at "
                                    + since
                                    + ", and notified at "
                                    + event.at());
                }
            }
        }
        var measures = new LinkedHashMap<String, Long>();
        measures.put("silenced", (long) silenced.size());
        measures.put("notified", told);
        measures.put("notified without a partition", (long) findings.size());
        return Verdict.of("quiet", silenced.size(), ENOUGH, findings, measures);
    }
}
