package tocsin.jepsen.oracle;

import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.History;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks that Tocsin notified of the same state changes as the oracle saw, in the same order, that
/// no `for` timer was reset, and that all members ended with the same samples.
final class OracleChecker {
    static final String EXPECTED = "oracle";
    static final String NOTIFIED = "notifications";
    static final String TIMERS = "timers";
    static final String COPIES = "copies";

    /// The oracle scrapes and evaluates at other moments, and a failover leaves a gap in ranges.
    private static final Duration MAX_LEAD = Duration.ofSeconds(10);

    /// A fault may delay a notification for as long as it lasts, but not into the alert's next
    /// phase.
    private static final Duration MAX_DELAY = Duration.ofSeconds(35);

    private OracleChecker() {}

    static Verdict check(History history) {
        Map<String, List<Event>> expected = changes(history.of(EXPECTED));
        Map<String, List<Event>> notified = changes(history.of(NOTIFIED));
        var alerts = new TreeSet<>(expected.keySet());
        alerts.addAll(notified.keySet());
        var findings = new ArrayList<String>();
        var delays = new ArrayList<Long>();
        for (String alert : alerts) {
            compare(
                    expected.getOrDefault(alert, List.of()),
                    notified.getOrDefault(alert, List.of()),
                    findings,
                    delays);
        }
        findings.addAll(disagreements(history.of(TIMERS), "had its timer reset"));
        findings.addAll(disagreements(history.of(COPIES), "differs between members"));
        Collections.sort(delays);
        var measures = new LinkedHashMap<String, Long>();
        measures.put("faults", history.of("faults").size() / 2L);
        measures.put("state changes", (long) history.of(EXPECTED).size());
        measures.put("matched", (long) delays.size());
        measures.put(
                "duplicates",
                history.of(NOTIFIED).size()
                        - notified.values().stream().mapToLong(List::size).sum());
        if (!delays.isEmpty()) {
            measures.put("median delay ms", delays.get(delays.size() / 2));
            measures.put("longest delay ms", delays.getLast());
        }
        return Verdict.of(
                "oracle",
                Math.min(delays.size(), history.of(TIMERS).size()),
                Exporter.SERVICES,
                findings,
                measures);
    }

    /// The events of each alert, without repeats of the same state.
    private static Map<String, List<Event>> changes(List<Event> events) {
        var byAlert = new HashMap<String, List<Event>>();
        for (Event event : events) {
            List<Event> changes = byAlert.computeIfAbsent(event.key(), _ -> new ArrayList<>());
            if (changes.isEmpty() || !changes.getLast().kind().equals(event.kind())) {
                changes.add(event);
            }
        }
        return byAlert;
    }

    private static void compare(
            List<Event> expected, List<Event> notified, List<String> findings, List<Long> delays) {
        var unmatched = new ArrayList<>(notified);
        for (Event change : expected) {
            Optional<Event> match =
                    unmatched.stream()
                            .filter(event ->
                                    event.kind().equals(change.kind())
                                            && event.at().isAfter(change.at().minus(MAX_LEAD))
                                            && event.at().isBefore(change.at().plus(MAX_DELAY)))
                            .findFirst();
            if (match.isPresent()) {
                unmatched.remove(match.get());
                delays.add(Duration.between(change.at(), match.get().at()).toMillis());
            } else {
                findings.add("missed: " + describe(change));
            }
        }
        unmatched.forEach(event -> findings.add("false: " + describe(event)));
    }

    private static String describe(Event event) {
        return event.key() + " " + event.kind() + " at " + event.at();
    }

    private static List<String> disagreements(List<Event> events, String problem) {
        var values = new TreeMap<String, Set<String>>();
        events.forEach(event ->
                values.computeIfAbsent(event.key(), _ -> new TreeSet<>()).add(event.detail()));
        return values.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .map(each -> each.getKey() + " " + problem + ": " + each.getValue())
                .toList();
    }
}
