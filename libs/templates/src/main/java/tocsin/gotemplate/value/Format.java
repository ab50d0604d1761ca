package tocsin.gotemplate.value;

import java.util.List;

/// Go's `fmt.Sprint`, `Sprintln` and `Sprintf`.
public final class Format {
  /// The maximum length of formatted text.
  static final int MAX_CHARS = 16 << 20;

  private static final int MAX_SHOWN = 200;

  private Format() {}

  /// Appends one value as `print` would.
  public static void print(StringBuilder out, Value value) throws FunctionException {
    switch (value) {
      case Value.Str(String text, GoType type) when type.stringer() == null -> out.append(text);
      case Value.Int(long number, GoType type) when type == GoType.INT -> out.append(number);
      default -> Printer.print(out, value, 'v', Flags.NONE);
    }
  }

  /// Concatenates values, with a space between adjacent non-strings.
  public static String sprint(List<Value> values) throws FunctionException {
    var out = new StringBuilder();
    for (int i = 0; i < values.size(); i++) {
      boolean adjoins = i == 0 || isString(values.get(i - 1)) || isString(values.get(i));
      print(out.append(adjoins ? "" : " "), Value.unbox(values.get(i)));
    }
    return out.toString();
  }

  private static boolean isString(Value value) {
    return Value.unbox(value) instanceof Value.Str;
  }

  /// Joins values with spaces and adds a newline.
  public static String sprintln(List<Value> values) throws FunctionException {
    var out = new StringBuilder();
    for (int i = 0; i < values.size(); i++) {
      if (i > 0) {
        out.append(' ');
      }
      print(out, values.get(i));
    }
    return out.append('\n').toString();
  }

  /// The format with its directives replaced.
  public static String sprintf(String format, List<Value> values) throws FunctionException {
    return new Printf(format, values).expand();
  }

  /// Formats a value for an error message, truncated.
  public static String shown(Value value) {
    try {
      String text = sprint(List.of(value));
      return text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text;
    } catch (FunctionException _) {
      return value.type().name();
    }
  }

  static FunctionException tooLong() {
    return new FunctionException("text is longer than " + MAX_CHARS + " characters");
  }
}
