package tocsin.memory;

import tocsin.labels.Labels;

/// Estimates of heap sizes, in bytes.
public final class Footprint {
  private static final int STRING = 40;

  private Footprint() {}

  /// A string, which takes two bytes a character unless it is all Latin-1.
  public static int of(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0xff) {
        return STRING + 2 * text.length();
      }
    }
    return STRING + text.length();
  }

  /// A label set whose short strings are mostly shared with others. Does not read the strings'
  /// contents.
  public static int of(Labels labels) {
    int bytes = 0;
    for (int i = 0; i < labels.size(); i++) {
      bytes += STRING + 2 * (labels.name(i).length() + labels.value(i).length());
    }
    return bytes;
  }
}
