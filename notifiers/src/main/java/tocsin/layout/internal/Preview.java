package tocsin.layout.internal;

import java.util.List;

/// A message as its reader would see it.
///
/// @param subject the subject of a mail, or the text of a push notification
/// @param html a whole document, which may come from a user's template; empty if there is none
public record Preview(String subject, List<Paragraph> paragraphs, String html) {
    /// Text without markup.
    public record Paragraph(Style style, String text) {}

    /// How a paragraph is set.
    public enum Style {
        HEADING,
        NORMAL,
        SMALL
    }
}
