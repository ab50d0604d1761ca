package tocsin.gotemplate.value;

import org.jspecify.annotations.Nullable;

/// The flags, width and precision of one directive of a format.
///
/// @param fieldNames print the names of a struct's fields
/// @param goSyntax print as Go's source would have it
/// @param width least number of characters; negative when not given
/// @param precision negative when not given
record Flags(
    boolean plus,
    boolean minus,
    boolean sharp,
    boolean space,
    boolean zero,
    boolean fieldNames,
    boolean goSyntax,
    int width,
    int precision) {
  static final Flags NONE = new Flags(false, false, false, false, false, false, false, -1, -1);

  /// Interprets the flag characters of a directive. A negative width aligns to the left.
  static Flags of(String written, int verb, @Nullable Integer width, @Nullable Integer precision) {
    boolean left = written.contains("-") || (width != null && width < 0);
    String scalar = verb == 'v' ? "" : written;
    String structural = verb == 'v' ? written : "";
    return new Flags(
        scalar.contains("+"),
        left,
        scalar.contains("#"),
        written.contains(" "),
        written.contains("0") && !left,
        structural.contains("+"),
        structural.contains("#"),
        width == null ? -1 : Math.abs(width),
        precision == null ? -1 : precision);
  }

  String sign(boolean negative) {
    return negative ? "-" : plus ? "+" : space ? " " : "";
  }

  boolean hasPrecision() {
    return precision >= 0;
  }

  Flags withZero(boolean value) {
    return new Flags(plus, minus, sharp, space, value, fieldNames, goSyntax, width, precision);
  }

  Flags withPlus() {
    return new Flags(true, minus, sharp, space, zero, fieldNames, goSyntax, width, precision);
  }

  /// The text with blanks (or zeros) up to the width.
  String pad(String text) {
    int missing = width < 0 ? 0 : width - text.codePointCount(0, text.length());
    if (missing <= 0) {
      return text;
    }
    if (minus) {
      return text + " ".repeat(missing);
    }
    return (zero ? "0" : " ").repeat(missing) + text;
  }
}
