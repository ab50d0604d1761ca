package tocsin.storage.read;

import java.util.Arrays;
import java.util.Optional;
import tocsin.labels.LabelNames;

/// How names outside the classic character set are written for a scraper.
enum NameEscaping {
  NONE("allow-utf-8"),
  UNDERSCORES("underscores"),
  DOTS("dots"),
  VALUES("values");

  private final String parameter;

  NameEscaping(String parameter) {
    this.parameter = parameter;
  }

  static Optional<NameEscaping> named(String parameter) {
    return Arrays.stream(values()).filter(each -> each.parameter.equals(parameter)).findFirst();
  }

  /// The value of the media type's parameter `escaping`.
  String parameter() {
    return parameter;
  }

  String metric(String name) {
    return LabelNames.isLegacyMetric(name) ? name : escape(name, ":_");
  }

  String label(String name) {
    return LabelNames.isLegacy(name) ? name : escape(name, "_");
  }

  private String escape(String name, String punctuation) {
    if (this == NONE) {
      return name;
    }
    var escaped = new StringBuilder(this == VALUES ? "U__" : "");
    for (int i = 0; i < name.length(); i = name.offsetByCodePoints(i, 1)) {
      int c = name.codePointAt(i);
      boolean legal =
          c < 128
              && (Character.isLetter(c)
                  || (i > 0 && Character.isDigit(c))
                  || punctuation.indexOf(c) >= 0);
      if (c == '_' && this != UNDERSCORES) {
        escaped.append("__");
      } else if (legal) {
        escaped.append((char) c);
      } else {
        escaped.append(replacement(c));
      }
    }
    return escaped.toString();
  }

  private String replacement(int c) {
    return switch (this) {
      case NONE, UNDERSCORES -> "_";
      case DOTS -> c == '.' ? "_dot_" : "__";
      case VALUES -> "_" + Integer.toHexString(c) + "_";
    };
  }
}
