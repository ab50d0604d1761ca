package tocsin.layout.internal;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a reader sees of a notification, in order. Every text is one line of limited length, which
/// still needs escaping.
///
/// @param headline what, where and how bad; it fits a locked phone
/// @param texts the summary and description that all alerts share
/// @param labels those that all alerts share
/// @param notes what else the reader should know
/// @param links those that concern all alerts
public record Message(
        String headline,
        Tone tone,
        List<String> texts,
        List<Section> sections,
        String labels,
        List<String> notes,
        List<Link> links) {
    /// Decides the colour.
    public enum Tone {
        CRITICAL,
        WARNING,
        INFO,
        RESOLVED
    }

    /// What has happened to an alert since the last message.
    public enum Change {
        NEW("New"),
        STILL_FIRING("Still firing"),
        RESOLVED("Resolved");

        private final String title;

        Change(String title) {
            this.title = title;
        }
    }

    /// The alerts with one change.
    ///
    /// @param items the first few of `count`
    public record Section(Change change, int count, List<Item> items) {
        public String title() {
            return count == 1 ? change.title : change.title + " (" + count + ")";
        }

        /// Empty if all alerts are listed.
        public String rest() {
            return count == items.size() ? "" : "… and " + (count - items.size()) + " more";
        }
    }

    /// One alert, without what all have in common.
    ///
    /// @param text can be empty
    /// @param state precedes the time, as in `Firing for 5m, since`
    public record Item(
            String text,
            String labels,
            String state,
            Instant start,
            Optional<Trend> trend,
            List<Link> links) {
        private static final DateTimeFormatter TIME =
                DateTimeFormatter.ofPattern("d MMM HH:mm z", Locale.ENGLISH)
                        .withZone(ZoneId.systemDefault());

        /// The start in the server's time zone.
        public String time() {
            return TIME.format(start);
        }

        Item with(Optional<Trend> found) {
            return new Item(text, labels, state, start, found, links);
        }

        /// The bytes that its texts take once they are escaped.
        int size() {
            return Lines.size(text)
                    + Lines.size(labels)
                    + links.stream().mapToInt(link -> Lines.size(link.url())).sum();
        }

        private Stream<String> lines() {
            return Stream.concat(
                            Stream.of(
                                    text,
                                    labels,
                                    state + " " + time(),
                                    trend.map(Trend::line).orElse("")),
                            links.stream().map(Link::line))
                    .filter(line -> !line.isEmpty());
        }
    }

    /// The first text after the headline, for an inbox's list; can be empty.
    public String teaser() {
        return texts.isEmpty() ? sections.getFirst().items().getFirst().text() : texts.getLast();
    }

    /// The message without markup.
    public String plainText() {
        var text = new StringJoiner("\n", "", "\n").add(headline);
        texts.forEach(text::add);
        for (Section section : sections) {
            text.add("").add(section.title());
            for (Item item : section.items) {
                text.add(item.lines().collect(Collectors.joining("\n  ", "- ", "")));
            }
            if (!section.rest().isEmpty()) {
                text.add(section.rest());
            }
        }
        text.add("").add(labels);
        notes.forEach(text::add);
        text.add("");
        links.forEach(link -> text.add(link.line()));
        return text.toString();
    }
}
