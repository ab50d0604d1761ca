package tocsin.yaml;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decides how much of a mistyped file a message may quote. A typo easily moves a secret into a key
/// or into another value: `{token:abc}` is one key, and a line that is indented too far continues
/// the previous value.
final class Quotable {
  private static final String HIDDEN = "<hidden>";
  private static final Pattern SEPARATOR = Pattern.compile("[:=\\s\\u00a0\\uff1a]");
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z]{1,15}|[a-z][a-z0-9]*(_[a-z]+)+");
  private static final Pattern TOKEN = Pattern.compile("[\\w:+=-]{24,}");
  private static final Pattern URL_PASSWORD =
      Pattern.compile("(://[^/\\s:]{0,256}:)[^/\\s]{1,1024}@");
  private static final int MIN_TOKEN_LETTERS = 6;
  private static final int MIN_RANDOM_LENGTH = 12;
  private static final int MIN_RANDOM_DIGITS = 3;

  /// The name of a setting that holds a secret, and the character after it.
  private static final Pattern SECRET_SETTING =
      Pattern.compile("(?i)(token|token_id|secrets?|password|key|credentials|url)[\"']?[:=\\s]");

  private Quotable() {}

  /// A key as part of a path. Any key that has a value may be a name that the user chose.
  static String key(String key, boolean hasValue) {
    return hasValue ? key : firstWord(key, true);
  }

  /// Whether a key has a separator, so that it may be a key joined with its value.
  static boolean isJoined(String key) {
    return SEPARATOR.matcher(key).find();
  }

  /// A key that its section does not have.
  static String unknownKey(String key, boolean hasValue) {
    return firstWord(key, hasValue);
  }

  private static String firstWord(String key, boolean isName) {
    Matcher separator = SEPARATOR.matcher(key);
    String word = separator.find() ? key.substring(0, separator.start()) : key;
    if (looksRandom(word) || !(isName || PLAIN_NAME.matcher(word).matches())) {
      return HIDDEN;
    }
    return word.equals(key) ? key : key.substring(0, word.length() + 1) + HIDDEN;
  }

  private static boolean looksRandom(String word) {
    return word.length() >= MIN_RANDOM_LENGTH
        && word.chars().filter(Character::isDigit).count() >= MIN_RANDOM_DIGITS;
  }

  /// Removes from a message about a value the secret that the value is, or has swallowed.
  static String message(String message, String value) {
    if (TOKEN.matcher(value).matches()
        && looksRandom(value)
        && value.chars().filter(Character::isLetter).count() >= MIN_TOKEN_LETTERS) {
      return message.replace(value, HIDDEN);
    }
    Matcher setting = SECRET_SETTING.matcher(value);
    if (!setting.find() || setting.end() == value.length()) {
      return message;
    }
    return message.replace(value.substring(setting.end()), HIDDEN);
  }

  static String withoutUrlPasswords(String message) {
    return URL_PASSWORD.matcher(message).replaceAll("$1" + HIDDEN + "@");
  }

  /// Whether a line of a file sets a secret.
  static boolean setsSecret(String line) {
    return SECRET_SETTING.matcher(line).find();
  }
}
