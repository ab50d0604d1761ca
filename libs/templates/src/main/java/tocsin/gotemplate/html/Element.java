package tocsin.gotemplate.html;

import java.util.Arrays;
import java.util.regex.Pattern;

/// The elements whose body is not parsed as markup, and `OTHER` for the rest.
enum Element {
    OTHER("None"),
    SCRIPT("Script"),
    STYLE("Style"),
    TEXTAREA("Textarea"),
    TITLE("Title");

    final String label;
    final Pattern endTag;

    Element(String label) {
        this.label = label;
        this.endTag = Pattern.compile("(?i)</" + label + "[ \\t\\n\\f/>]");
    }

    static Element named(String name) {
        return Arrays.stream(values())
                .filter(element -> element.label.equalsIgnoreCase(name))
                .findFirst()
                .orElse(OTHER);
    }

    Position body() {
        return switch (this) {
            case OTHER -> Position.TEXT;
            case SCRIPT -> Position.of(Position.Markup.RAW_TEXT, this).with(Script.START);
            case STYLE -> Position.of(Position.Markup.RAW_TEXT, this).with(Style.START);
            case TEXTAREA, TITLE -> Position.of(Position.Markup.RCDATA, this);
        };
    }
}
