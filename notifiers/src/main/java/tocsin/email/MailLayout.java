package tocsin.email;

import com.github.mustachejava.DefaultMustacheFactory;
import com.github.mustachejava.Mustache;
import com.github.mustachejava.resolver.ClasspathResolver;

import tocsin.integration.HtmlMarkup;
import tocsin.layout.internal.Layout;
import tocsin.layout.internal.Message;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Renders the built-in layout as a mail, except for the parts that the user has set.
record MailLayout(Layout layout, boolean ownSubject, boolean ownHtml, boolean ownText) {
    private static final Mustache HTML =
            new DefaultMustacheFactory(new ClasspathResolver()) {
                // Attributes get only links and Tocsin's own text, which have no quotes.
                @Override
                public void encode(String value, Writer writer) {
                    try {
                        writer.write(HtmlMarkup.INSTANCE.escape(value));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            }.compile("tocsin/email/layout.mustache");

    record Page(String colour, List<Rows> parts) {}

    record Rows(Message.Section section, List<Row> rows) {}

    /// @param picture the content ID of its trend
    record Row(Message.Item item, String picture) {}

    /// A user's HTML gets no text part with other content.
    ///
    /// @param own the parts that the user has set
    /// @param id identifies the mail, since some programs keep pictures by their IDs
    MailBody body(Message message, MailBody own, String id) {
        String text = ownText || !own.html().isEmpty() ? own.text() : message.plainText();
        if (ownHtml) {
            return new MailBody(text, own.html());
        }
        var pictures = new LinkedHashMap<String, byte[]>();
        var parts = new ArrayList<Rows>();
        for (Message.Section section : message.sections()) {
            var rows = new ArrayList<Row>();
            for (Message.Item item : section.items()) {
                var row = new Row(item, "trend" + pictures.size() + "." + id + "@tocsin");
                item.trend()
                        .ifPresent(trend -> pictures.put(row.picture(), TrendPicture.png(trend)));
                rows.add(row);
            }
            parts.add(new Rows(section, rows));
        }
        var html = new StringWriter();
        HTML.execute(html, new Object[] {message, new Page(colour(message.tone()), parts)});
        return new MailBody(text, html.toString(), pictures);
    }

    private static String colour(Message.Tone tone) {
        return switch (tone) {
            case CRITICAL -> "#d1242f";
            case WARNING -> "#d98a00";
            case INFO -> "#2f7de1";
            case RESOLVED -> "#1f9d4d";
        };
    }
}
