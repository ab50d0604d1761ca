package tocsin.server.replay;

import tocsin.server.replay.ReplayReport.Run;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;

/// What a replay comes to, in a sentence and by receiver and alert: how often somebody would have
/// been paged, and how often at night.
///
/// @param compares whether there is a run before the change
/// @param receivers those whose pages changed most first
/// @param alerts the same of alerts that began to fire
public record Verdict(String sentence, boolean compares, List<Line> receivers, List<Line> alerts) {
    /// Copies the lists.
    public Verdict {
        receivers = List.copyOf(receivers);
        alerts = List.copyOf(alerts);
    }

    /// A receiver or an alert.
    ///
    /// @param nightBefore how many of `before` were at night; 0 for alerts
    public record Line(String name, int before, int after, int nightBefore, int nightAfter) {
        /// `14 less`, `3 more`, `the same`.
        public String change() {
            return Verdict.change(before, after);
        }
    }

    /// Of a report.
    public static Verdict of(ReplayReport report) {
        Run after = report.after();
        Optional<Run> before = report.before();
        List<Line> receivers =
                lines(
                        names(before, after, Run::pages),
                        before,
                        after,
                        (run, name) -> run.allPages(name).firing(),
                        (run, name) -> run.nights().getOrDefault(name, 0));
        List<Line> alerts =
                lines(
                        names(before, after, Run::fired),
                        before,
                        after,
                        (run, name) ->
                                sum(run.fired().getOrDefault(name, Collections.emptySortedMap())),
                        (_, _) -> 0);
        return new Verdict(sentence(report, receivers), before.isPresent(), receivers, alerts);
    }

    private interface Count {
        int of(Run run, String name);
    }

    private static TreeSet<String> names(
            Optional<Run> before, Run after, Function<Run, ? extends Map<String, ?>> counted) {
        var names = new TreeSet<>(counted.apply(after).keySet());
        before.ifPresent(run -> names.addAll(counted.apply(run).keySet()));
        return names;
    }

    private static int sum(SortedMap<LocalDate, Integer> days) {
        return days.values().stream().mapToInt(Integer::intValue).sum();
    }

    private static List<Line> lines(
            TreeSet<String> names, Optional<Run> before, Run after, Count all, Count nights) {
        var lines = new ArrayList<Line>();
        for (String name : names) {
            lines.add(
                    new Line(
                            name,
                            before.map(run -> all.of(run, name)).orElse(0),
                            all.of(after, name),
                            before.map(run -> nights.of(run, name)).orElse(0),
                            nights.of(after, name)));
        }
        lines.sort(
                Comparator.comparingInt((Line line) -> -Math.abs(line.after() - line.before()))
                        .thenComparing(Line::name));
        return lines;
    }

    private static String sentence(ReplayReport report, List<Line> receivers) {
        int before = receivers.stream().mapToInt(Line::before).sum();
        int after = receivers.stream().mapToInt(Line::after).sum();
        int nightBefore = receivers.stream().mapToInt(Line::nightBefore).sum();
        int nightAfter = receivers.stream().mapToInt(Line::nightAfter).sum();
        String night = " at night (" + report.night() + ")";
        if (report.before().isEmpty()) {
            return "It would have paged " + times(after) + ", " + nightAfter + " of them" + night;
        }
        String pages =
                before == after
                        ? "as often as before, " + times(after)
                        : timesBy(before, after) + ", " + after + " instead of " + before;
        String nights =
                nightBefore == nightAfter
                        ? "; " + nightAfter + " of them" + night + ", as before"
                        : "; "
                                + timesBy(nightBefore, nightAfter)
                                + night
                                + ", "
                                + nightAfter
                                + " instead of "
                                + nightBefore;
        return "This change would have paged " + pages + nights;
    }

    private static String times(int count) {
        return switch (count) {
            case 0 -> "never";
            case 1 -> "once";
            default -> count + " times";
        };
    }

    private static String timesBy(int before, int after) {
        return times(Math.abs(after - before)) + (after < before ? " less" : " more");
    }

    private static String change(int before, int after) {
        int by = after - before;
        return by == 0 ? "the same" : Math.abs(by) + (by < 0 ? " less" : " more");
    }
}
