package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;
import tocsin.server.cli.output.TerminalStream;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lays out an explanation. A short one fits a screen: after the verdict, the room goes to notes,
/// rules, one alert of each story, and events, in that order.
///
/// @param full whether to show every alert with its whole path
/// @param wantsEvents whether the events were asked for, so that they need not fit
record ExplainText(
        JsonNode report, ReportPrinter out, boolean full, int events, boolean wantsEvents) {
    private static final int COLUMNS = 80;

    /// Leaves room for the closing lines on a screen of 40.
    private static final int ROWS = 36;

    private static final int MAX_LISTED = 3;
    private static final int MAX_CHARS = 5 * COLUMNS;

    List<String> lines(List<JsonNode> alerts) {
        var lines = new ArrayList<>(List.of(line(verdict())));
        List<String> remarks = remarks();
        lines.addAll(
                remarks.subList(0, full ? remarks.size() : Math.min(MAX_LISTED, remarks.size())));
        boolean isCut = lines.size() <= remarks.size();
        for (JsonNode rule : report.path("rules")) {
            isCut |= !add(lines, rule(rule), alerts.isEmpty() ? ROWS : ROWS / 2);
        }
        List<List<JsonNode>> stories = stories(alerts);
        for (List<JsonNode> story : stories) {
            isCut |= !add(lines, story(story, stories.size() > 1), ROWS);
            if (wantsEvents || stories.size() == 1) {
                addTimeline(lines, story.getFirst());
            }
        }
        if (!full && (isCut || !alerts.isEmpty())) {
            lines.addAll(
                    List.of(
                            "",
                            isCut
                                    ? "Not everything fits; --full shows the rest"
                                    : "--full shows the whole path"));
        }
        if (report.path("more").asBoolean()) {
            lines.add("More alerts or rules match; add matchers to see them");
        }
        return lines;
    }

    private String verdict() {
        return text(report, "verdict");
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asText();
    }

    private boolean isInVerdict(String sentence) {
        return verdict().toLowerCase(Locale.ROOT).contains(sentence.toLowerCase(Locale.ROOT));
    }

    private String line(String text) {
        return cut(TerminalStream.oneLine(out.local(text)));
    }

    private String cut(String line) {
        return full || line.codePointCount(0, line.length()) <= MAX_CHARS
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_CHARS - 1)) + "…";
    }

    private static int rows(List<String> lines) {
        return lines.stream()
                .mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), COLUMNS)))
                .sum();
    }

    /// Adds as much of a section as fits, but no bare heading. Returns whether that was all of it.
    private boolean add(List<String> lines, List<String> section, int limit) {
        int count = section.size();
        while (!full
                && !(wantsEvents && events > 0)
                && count > 0
                && rows(lines) + rows(section.subList(0, count)) > limit) {
            count--;
        }
        if (count == section.size() || count > MAX_LISTED) {
            lines.addAll(section.subList(0, count));
        }
        return count == section.size();
    }

    private List<String> remarks() {
        return Stream.concat(
                        report.path("warnings")
                                .valueStream()
                                .map(each -> "Incomplete: " + each.asText()),
                        report.path("notes")
                                .valueStream()
                                .map(each -> text(each, "text"))
                                .filter(note -> !isInVerdict(note))
                                .map(note -> "Note: " + note))
                .map(this::line)
                .toList();
    }

    /// Releases before 0.6.0 name no stories.
    private List<List<JsonNode>> stories(List<JsonNode> alerts) {
        if (full || !report.has("stories")) {
            return alerts.stream().map(List::of).toList();
        }
        return report.path("stories")
                .valueStream()
                .map(story ->
                        story.path("alerts")
                                .valueStream()
                                .flatMap(id ->
                                        alerts.stream()
                                                .filter(each ->
                                                        each.path("fingerprint").equals(id)))
                                .toList())
                .toList();
    }

    private List<String> rule(JsonNode rule) {
        var lines = new ArrayList<>(List.of(""));
        if (text(rule, "group").isEmpty()) {
            lines.add(
                    line(
                            "Rule %s (in %s, not loaded)"
                                    .formatted(text(rule, "name"), text(rule, "file"))));
        } else {
            lines.add(
                    line(
                            "Rule %s (group %s in %s%s)"
                                    .formatted(
                                            text(rule, "name"),
                                            text(rule, "group"),
                                            text(rule, "file"),
                                            rule.has("owner")
                                                    ? ", evaluated on " + text(rule, "owner")
                                                    : "")));
            lines.add(line("  " + text(rule, "expression")));
        }
        if (!isInVerdict(text(rule, "verdict"))) {
            lines.add(line("  " + text(rule, "verdict")));
        }
        lines.addAll(path(rule));
        return lines;
    }

    private List<String> path(JsonNode part) {
        return part.path("path")
                .valueStream()
                .filter(each ->
                        full
                                || (each.path("notable").asBoolean(true)
                                        && !isInVerdict(text(each, "text"))))
                .map(each -> line("  %-10s  %s".formatted(text(each, "title"), text(each, "text"))))
                .toList();
    }

    private List<String> story(List<JsonNode> story, boolean hasOthers) {
        JsonNode alert = story.getFirst();
        String state = text(alert, "state");
        String since =
                alert.has("startsAt")
                        ? " since " + text(alert, state.equals("firing") ? "startsAt" : "endsAt")
                        : "";
        var lines = new ArrayList<>(List.of(""));
        lines.add(
                line(
                        "Alert %s: %s%s"
                                .formatted(
                                        text(alert, "name"),
                                        state.equals("forgotten") ? "ended" : state,
                                        since)));
        lines.add(cut("  " + Output.labels(alert.path("labels"))));
        if (story.size() > 1) {
            lines.add(cut("  The same for %d more: %s".formatted(story.size() - 1, others(story))));
        }
        if ((hasOthers || story.size() == 1) && !text(alert, "verdict").equals(verdict())) {
            lines.add(line("  " + text(alert, "verdict")));
        }
        lines.addAll(path(alert));
        if (full || !hasOthers) {
            alert.path("routes")
                    .valueStream()
                    .flatMap(this::integrations)
                    .distinct()
                    .map(each -> line("  " + each))
                    .forEach(lines::add);
        }
        return lines;
    }

    /// The labels in which the next few alerts differ from the first.
    private static String others(List<JsonNode> story) {
        JsonNode first = story.getFirst().path("labels");
        return story.stream()
                .skip(1)
                .limit(MAX_LISTED)
                .map(alert -> {
                    ObjectNode labels = alert.path("labels").deepCopy();
                    labels.properties()
                            .removeIf(each -> each.getValue().equals(first.get(each.getKey())));
                    return Output.labels(labels.isEmpty() ? alert.path("labels") : labels).strip();
                })
                .collect(Collectors.joining(", ", "", story.size() - 1 > MAX_LISTED ? ", …" : ""));
    }

    private Stream<String> integrations(JsonNode route) {
        return route.path("integrations").isEmpty()
                ? Stream.of(text(route, "receiver") + ": no integrations")
                : route.path("integrations")
                        .valueStream()
                        .map(each -> text(each, "integration") + ": " + text(each, "reason"));
    }

    private void addTimeline(List<String> lines, JsonNode alert) {
        List<JsonNode> all = Output.list(alert.path("timeline"));
        for (int count = Math.min(events, all.size()); count > 0; count--) {
            List<String> table = table(all.subList(all.size() - count, all.size()));
            if (count < all.size() || alert.path("truncated").asBoolean()) {
                table.add("For older events, run: tocsin history " + text(alert, "fingerprint"));
            }
            if (wantsEvents || rows(lines) + rows(table) <= ROWS) {
                lines.addAll(table);
                return;
            }
        }
    }

    private List<String> table(List<JsonNode> timeline) {
        var table = new Table("At", "Event", "Receiver", "Member", "Detail");
        for (JsonNode event : timeline) {
            int count = event.path("count").asInt();
            String repeats =
                    count > 1
                            ? " (%d times, last at %s)".formatted(count, text(event, "lastAt"))
                            : "";
            table.line(
                    out.date(event),
                    text(event, event.has("title") ? "title" : "type"),
                    text(event, "receiver"),
                    text(event, "host"),
                    out.local(text(event, "summary") + repeats));
        }
        var lines = new ArrayList<>(List.of(""));
        table.rows().forEach(row -> lines.add(cut(row.stripTrailing())));
        return lines;
    }
}
