package tocsin.gotemplate.value;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Expands a `printf` format. Each directive is matched as a whole, then bound to the arguments.
final class Printf {
  private static final int MAX_SIZE = 1_000_000;
  private static final Pattern DIRECTIVE =
      Pattern.compile(
          """
          (?x) % (?<flags>[-+\\#\\x200]*+)
          (?<widthIndex>INDEX)? (?<width>SIZE)?
          (?<point>\\. (?<precisionIndex>INDEX)? (?<precision>SIZE)? )?
          (?<index>INDEX)?
          """
              .replace("INDEX", "\\[(?:[^]]*+])?")
              .replace("SIZE", "\\*|0*(?:1000000|\\d{1,6})"));
  private static final Pattern POSITION = Pattern.compile("\\[(\\d{1,7})]");

  private final String format;
  private final List<Value> arguments;
  private final Matcher directive;
  private final StringBuilder out = new StringBuilder();
  private int next;
  private boolean positional;

  Printf(String format, List<Value> arguments) {
    this.format = format;
    this.arguments = arguments;
    this.directive = DIRECTIVE.matcher(format);
  }

  String expand() throws FunctionException {
    int copied = 0;
    while (directive.find(copied)) {
      out.append(format, copied, directive.start());
      copied = expandDirective();
      if (out.length() > Format.MAX_CHARS) {
        throw Format.tooLong();
      }
    }
    out.append(format, copied, format.length());
    if (!positional && next < arguments.size()) {
      String separator = "%!(EXTRA ";
      for (Value unused : arguments.subList(next, arguments.size())) {
        out.append(separator);
        appendWithType(Value.unbox(unused));
        separator = ", ";
      }
      out.append(')');
    }
    return out.toString();
  }

  private void appendWithType(Value value) throws FunctionException {
    out.append(value instanceof Value.Nothing ? "" : value.type().name() + "=");
    Format.print(out, value);
  }

  /// The effect of an optional `[n]`.
  private enum Selection {
    ABSENT,
    VALID,
    INVALID
  }

  /// Returns the offset after the verb.
  private int expandDirective() throws FunctionException {
    Selection first = select("widthIndex");
    Integer width = size("width", -MAX_SIZE, "%!(BADWIDTH)");
    Selection second = select("precisionIndex");
    Integer precision = size("precision", 0, "%!(BADPREC)");
    if (precision == null && has("point") && !isStar("precision")) {
      precision = 0;
    }
    // An index that no star uses selects the value, and a further bracket is then the verb.
    boolean firstUnused = first == Selection.VALID && !isStar("width");
    boolean selected = (firstUnused || second == Selection.VALID) && !isStar("precision");
    Selection third = selected ? Selection.ABSENT : select("index");
    int at = selected && has("index") ? directive.start("index") : directive.end();
    if (at == format.length()) {
      out.append("%!(NOVERB)");
      return at;
    }
    int verb = format.codePointAt(at);
    boolean misplaced = firstUnused && (has("width") || has("point"));
    boolean badIndex = misplaced || List.of(first, second, third).contains(Selection.INVALID);
    appendValue(verb, Flags.of(directive.group("flags"), verb, width, precision), badIndex);
    return at + Character.charCount(verb);
  }

  private void appendValue(int verb, Flags flags, boolean badIndex) throws FunctionException {
    if (verb == '%') {
      out.append('%');
    } else if (badIndex || next == arguments.size()) {
      out.append("%!").appendCodePoint(verb).append(badIndex ? "(BADINDEX)" : "(MISSING)");
    } else if (Character.isBmpCodePoint(verb)) {
      Printer.print(out, arguments.get(next++), (char) verb, flags);
    } else {
      out.append("%!").appendCodePoint(verb).append('(');
      appendWithType(arguments.get(next++));
      out.append(')');
    }
  }

  private boolean has(String group) {
    return directive.start(group) >= 0;
  }

  private boolean isStar(String group) {
    return format.startsWith("*", directive.start(group));
  }

  private Selection select(String group) {
    if (!has(group)) {
      return Selection.ABSENT;
    }
    positional = true;
    Matcher digits = POSITION.matcher(directive.group(group));
    int position = digits.matches() ? Integer.parseInt(digits.group(1)) : 0;
    if (position < 1 || position > arguments.size()) {
      return Selection.INVALID;
    }
    next = position - 1;
    return Selection.VALID;
  }

  private @Nullable Integer size(String group, int min, String complaint) {
    if (!has(group)) {
      return null;
    }
    if (!isStar(group)) {
      int end = directive.end(group);
      boolean tooLarge = end < format.length() && Character.isDigit(format.charAt(end));
      return tooLarge ? null : Integer.valueOf(directive.group(group));
    }
    Value given = next < arguments.size() ? Value.unbox(arguments.get(next++)) : Value.NOTHING;
    if (given instanceof Value.Int(long size, _) && size >= min && size <= MAX_SIZE) {
      return (int) size;
    }
    out.append(complaint);
    return null;
  }
}
