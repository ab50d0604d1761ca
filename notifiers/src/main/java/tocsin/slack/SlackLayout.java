package tocsin.slack;

import tocsin.integration.Cut;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.layout.internal.Layout;
import tocsin.layout.internal.Link;
import tocsin.layout.internal.Message;
import tocsin.slack.SlackMessage.Attachment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Renders the built-in layout as blocks. Alerts' text is only ever `plain_text`, in which Slack
/// sees no markup or mention. Links are no buttons, since Slack would report their clicks.
///
/// @param own the keys that the user has set. These replace parts of the layout, or add to it
record SlackLayout(Layout layout, Set<String> own, String messageText, Attachment attachment) {
    /// The fields that have no place in a block, and follow in an attachment.
    static final Set<String> TRAILING =
            Set.of("fields", "actions", "image_url", "thumb_url", "footer", "callback_id");

    private static final TextLimit SECTION = new TextLimit(3_000, TextLimit.Unit.UTF16);
    private static final int MAX_TITLE = 500;

    List<Map<String, Object>> blocks(Message message, Renderer render) {
        var blocks = new ArrayList<Map<String, Object>>();
        if (!own.contains("color")) {
            ownSection(render.text(messageText), true, render).ifPresent(blocks::add);
        }
        if (own.contains("pretext")) {
            ownSection(attachment.pretext(), render).ifPresent(blocks::add);
        }
        title(message, render).ifPresent(blocks::add);
        if (own.contains("text") && attachment.text().template().isEmpty()) {
            blocks.addAll(actions(message.links()));
            return blocks;
        }
        Optional<Map<String, Object>> text =
                own.contains("text") ? ownSection(attachment.text(), render) : Optional.empty();
        blocks.addAll(text.map(List::of).orElseGet(() -> alerts(message)));
        blocks.addAll(actions(message.links()));
        return blocks;
    }

    /// The text of a push notification, before escaping.
    String pushText(Message message, Renderer render) {
        if (own.contains("fallback")) {
            return render.required(attachment.fallback());
        }
        String title = own.contains("title") ? render.text(attachment.title()) : "";
        return title.isBlank() ? message.headline() : title;
    }

    private Optional<Map<String, Object>> title(Message message, Renderer render) {
        String mark =
                switch (message.tone()) {
                    case CRITICAL -> "🔴 ";
                    case WARNING -> "🟠 ";
                    case INFO -> "🔵 ";
                    case RESOLVED -> "✅ ";
                };
        if (!own.contains("title") && !own.contains("title_link")) {
            return Optional.of(Map.of("type", "header", "text", plain(mark + message.headline())));
        }
        String title =
                own.contains("title")
                        ? Cut.toRunes(
                                Cut.toOneLine(render.text(attachment.title())).strip(), MAX_TITLE)
                        : mark + SlackMessage.escape(message.headline());
        Optional<Link> link =
                own.contains("title_link")
                        ? Link.of(title.replace(">", "&gt;"), render.text(attachment.titleLink()))
                        : Optional.empty();
        return title.isEmpty()
                ? Optional.empty()
                : ownSection("*" + link.map(SlackLayout::link).orElse(title) + "*", true, render);
    }

    private Optional<Map<String, Object>> ownSection(MessageField field, Renderer render) {
        return ownSection(
                render.text(field), attachment.markdownIn().contains(field.name()), render);
    }

    private Optional<Map<String, Object>> ownSection(
            String text, boolean isMarkup, Renderer render) {
        String fitted = render.fit(text, SECTION, SlackMessage::escape);
        return text.isBlank()
                ? Optional.empty()
                : Optional.of(
                        section(
                                isMarkup
                                        ? Map.of(
                                                "type",
                                                "mrkdwn",
                                                "text",
                                                fitted,
                                                "verbatim",
                                                !own.contains("link_names"))
                                        : plain(fitted)));
    }

    private static List<Map<String, Object>> alerts(Message message) {
        var blocks = new ArrayList<Map<String, Object>>();
        if (!message.texts().isEmpty()) {
            blocks.add(section(plain(String.join("\n", message.texts()))));
        }
        for (Message.Section section : message.sections()) {
            blocks.add(section(markup("*" + section.title() + "*")));
            for (Message.Item item : section.items()) {
                if (!item.text().isEmpty()) {
                    blocks.add(section(plain(item.text())));
                }
                blocks.add(details(item));
            }
            note(section.rest()).ifPresent(blocks::add);
        }
        note(message.labels()).ifPresent(blocks::add);
        message.notes().forEach(each -> note(each).ifPresent(blocks::add));
        return blocks;
    }

    /// Slack shows the start in the reader's time zone.
    private static Map<String, Object> details(Message.Item item) {
        var elements = new ArrayList<Map<String, Object>>();
        if (!item.labels().isEmpty()) {
            elements.add(plain(item.labels()));
        }
        elements.add(
                markup(
                        item.state()
                                + " <!date^"
                                + item.start().getEpochSecond()
                                + "^{date_short_pretty} {time}|"
                                + item.time()
                                + ">"));
        item.trend().ifPresent(trend -> elements.add(plain(trend.line())));
        item.links().forEach(each -> elements.add(markup(link(each))));
        return Map.of("type", "context", "elements", elements);
    }

    private static List<Map<String, Object>> actions(List<Link> links) {
        var lines = new ArrayList<String>();
        for (Link each : links) {
            String next = link(each);
            boolean fits =
                    !lines.isEmpty()
                            && lines.getLast().length() + 3 + next.length() <= SECTION.max();
            lines.add(fits ? lines.removeLast() + " · " + next : next);
        }
        return lines.stream().map(line -> section(markup(line))).toList();
    }

    private static String link(Link link) {
        return "<" + link.url().replace("&", "&amp;") + "|" + link.title() + ">";
    }

    private static Optional<Map<String, Object>> note(String text) {
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(Map.of("type", "context", "elements", List.of(plain(text))));
    }

    private static Map<String, Object> section(Map<String, Object> text) {
        return Map.of("type", "section", "text", text);
    }

    /// Servers that imitate Slack may read mentions even here.
    private static Map<String, Object> plain(String text) {
        return Map.of("type", "plain_text", "text", Markup.CHAT.escape(text), "emoji", false);
    }

    private static Map<String, Object> markup(String text) {
        return Map.of("type", "mrkdwn", "text", text, "verbatim", true);
    }
}
