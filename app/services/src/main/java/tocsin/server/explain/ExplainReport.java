package tocsin.server.explain;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The answer to "why was I (not) paged?".
///
/// @param more whether further rules or alerts match
/// @param warnings the reasons that the answer may be incomplete
/// @param suggestions similar alert names, if nothing matches
public record ExplainReport(
        Instant at,
        List<RuleReport> rules,
        List<AlertReport> alerts,
        boolean more,
        List<String> warnings,
        List<String> suggestions) {
    public boolean isEmpty() {
        return rules.isEmpty() && alerts.isEmpty();
    }

    /// One sentence about the firing alerts if there are any, else about the rule, else about the
    /// latest alert.
    public String verdict() {
        List<AlertReport> firing = alerts.stream().filter(AlertReport::isFiring).toList();
        if (!firing.isEmpty()) {
            return summarize(firing);
        }
        if (!rules.isEmpty()) {
            RuleReport rule = Collections.min(rules, Comparator.comparing(RuleReport::state));
            return rule.verdict()
                    + (rule.state() == RuleReport.State.FIRING
                            ? ", but no matching alert reached Tocsin's own routing"
                            : "");
        }
        if (!alerts.isEmpty()) {
            return summarize(alerts);
        }
        return "No matching alert or rule found"
                + (suggestions.isEmpty()
                        ? ""
                        : ". Did you mean " + String.join(" or ", suggestions) + "?");
    }

    private static String summarize(List<AlertReport> alerts) {
        String first = alerts.getFirst().verdict();
        long same = alerts.stream().filter(alert -> alert.verdict().equals(first)).count();
        return same == alerts.size()
                ? first
                : "%s (%d of %d alerts)".formatted(first, same, alerts.size());
    }
}
