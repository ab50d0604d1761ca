package tocsin.gotemplate.html;

import java.util.Arrays;
import java.util.regex.Pattern;

/// The elements whose body is not parsed as markup, and `OTHER` for the rest.
enum Element {
  OTHER,
  SCRIPT,
  STYLE,
  TEXTAREA,
  TITLE;

  final Pattern endTag;

  Element() {
    this.endTag = Pattern.compile("(?i)</" + name() + "[ \\t\\n\\f/>]");
  }

  static Element named(String name) {
    return Arrays.stream(values())
        .filter(element -> element.name().equalsIgnoreCase(name))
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
