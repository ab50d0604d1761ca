package tocsin.gotemplate.value;

import java.util.Locale;

/// Formats scalars for `printf`.
final class Verbs {
  private Verbs() {}

  /// An integer in a base; `form` is the verb.
  static String integer(long value, boolean signed, int base, char form, Flags flags) {
    boolean negative = signed && value < 0;
    String sign = flags.sign(negative);
    int filled = flags.zero() ? flags.width() - sign.length() : 0;
    String digits =
        zeroPadded(
            Long.toUnsignedString(negative ? -value : value, base),
            flags.hasPrecision() ? flags.precision() : filled);
    String prefix = (form == 'O' ? "0o" : "") + (flags.sharp() ? basePrefix(base, digits) : "");
    String text = value == 0 && flags.precision() == 0 ? "" : sign + prefix + digits;
    return flags.withZero(false).pad(form == 'X' ? text.toUpperCase(Locale.ROOT) : text);
  }

  private static String zeroPadded(String digits, int length) {
    return "0".repeat(Math.max(length - digits.length(), 0)) + digits;
  }

  private static String basePrefix(int base, String digits) {
    return switch (base) {
      case 2 -> "0b";
      case 8 -> digits.startsWith("0") ? "" : "0";
      case 16 -> "0x";
      default -> "";
    };
  }

  /// A character by its number: `U+0078`, and with `#` also itself.
  static String unicode(long value, Flags flags) {
    int least = Math.max(flags.precision(), 4);
    String digits = Long.toHexString(value).toUpperCase(Locale.ROOT);
    String text = "U+" + "0".repeat(Math.max(least - digits.length(), 0)) + digits;
    if (flags.sharp() && Quotes.isRune(value) && Quotes.isPrint((int) value)) {
      text += " '" + Character.toString((int) value) + "'";
    }
    return flags.withZero(false).pad(text);
  }

  static String character(long value, Flags flags) {
    return flags.pad(Character.toString(Quotes.isRune(value) ? (int) value : 0xfffd));
  }

  static String quotedCharacter(long value, Flags flags) {
    int rune = value >= 0 && value <= Integer.MAX_VALUE ? (int) value : -1;
    return flags.pad(Quotes.quoteRune(rune, flags.plus()));
  }

  /// A float; `usual` is the precision where the directive gives none.
  static String floating(double value, char form, int usual, Flags flags) {
    int precision = flags.hasPrecision() ? flags.precision() : usual;
    String number = Floats.format(value, form, precision);
    boolean negative = number.startsWith("-");
    String size = negative || number.startsWith("+") ? number.substring(1) : number;
    String sign = flags.sign(negative);
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      boolean bare = sign.isEmpty() && !Double.isNaN(value);
      return flags.withZero(false).pad(bare ? "+" + size : sign + size);
    }
    if (flags.sharp() && form != 'b') {
      size = sharpened(size, form, precision);
    }
    return flags.pad(sign + zeroPadded(size, flags.zero() ? flags.width() - sign.length() : 0));
  }

  /// The number with a decimal point in any case, and with all digits of its precision.
  private static String sharpened(String number, char form, int precision) {
    int digits = precision < 0 ? 6 : precision;
    String tail = "";
    String head = number;
    for (int i = 0; i < number.length(); i++) {
      char c = number.charAt(i);
      boolean isPower = c == 'p' || c == 'P';
      boolean isExponent = (c == 'e' || c == 'E') && form != 'x' && form != 'X';
      if (isPower || isExponent) {
        head = number.substring(0, i);
        tail = number.substring(i);
        break;
      }
    }
    boolean keepsDigits = "gGxX".indexOf(form) >= 0;
    long present = head.chars().filter(c -> c != '.').count();
    if (keepsDigits && head.startsWith("0.")) {
      present = head.substring(2).replaceFirst("^0+", "").length();
    }
    String point = head.contains(".") ? "" : ".";
    long missing = keepsDigits ? Math.max(digits - present, 0) : 0;
    return head + point + "0".repeat((int) missing) + tail;
  }

  /// A string as it is, cut to the precision in characters.
  static String string(String text, Flags flags) {
    return flags.pad(truncated(text, flags));
  }

  static String quoted(String text, Flags flags) {
    String cut = truncated(text, flags);
    if (flags.sharp() && Quotes.canBackquote(cut)) {
      return flags.pad("`" + cut + "`");
    }
    return flags.pad(Quotes.quote(cut, '"', flags.plus()));
  }

  private static String truncated(String text, Flags flags) {
    boolean cuts =
        flags.hasPrecision() && flags.precision() < text.codePointCount(0, text.length());
    return cuts ? text.substring(0, text.offsetByCodePoints(0, flags.precision())) : text;
  }

  /// The bytes of a string in hexadecimal.
  static String hexadecimal(String text, boolean upper, Flags flags) {
    byte[] bytes = Bytes.encode(text);
    int count = flags.hasPrecision() ? Math.min(flags.precision(), bytes.length) : bytes.length;
    String prefix = flags.sharp() ? "0x" : "";
    var hex = new StringBuilder();
    for (int i = 0; i < count; i++) {
      if (i > 0 && flags.space()) {
        hex.append(' ');
      }
      hex.append(i == 0 || flags.space() ? prefix : "");
      hex.append(String.format("%02x", bytes[i] & 0xff));
    }
    String written = hex.toString();
    return flags.pad(upper ? written.toUpperCase(Locale.ROOT) : written);
  }
}
