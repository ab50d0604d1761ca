package tocsin.labels;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.metering.RequestMemory;

/// Parses matchers in one of Alertmanager's three modes.
///
/// The fallback mode runs both parsers. If they disagree, it logs a warning and uses the classic
/// result.
public final class MatcherParser {
  private static final Logger LOG = LoggerFactory.getLogger(MatcherParser.class);

  /// A matcher, which both grammars may read, and what shows it on a page.
  private static final long MATCHER_BYTES = 800;

  private static final long CHARACTER_BYTES = 8;

  private final Mode mode;
  private final String origin;

  /// The grammar to use.
  public enum Mode {
    /// UTF-8 first, classic where that fails.
    FALLBACK,
    /// UTF-8 only.
    UTF8,
    /// Classic only.
    CLASSIC
  }

  /// A parser.
  ///
  /// @param origin where the text comes from, for warnings: `config`, `api`, `cli`
  public MatcherParser(Mode mode, String origin) {
    this.mode = mode;
    this.origin = origin;
  }

  /// Whether a label name is valid in this mode.
  public boolean accepts(String name) {
    return mode == Mode.CLASSIC ? LabelNames.isLegacy(name) : LabelNames.isUtf8(name);
  }

  /// Describes a curly quote or invisible character that would silently become part of a name or
  /// value. Text between straight quotes is taken as intended.
  public static Optional<String> pastedCharacter(String text) {
    return PastedCharacters.find(text, false);
  }

  /// Like [#pastedCharacter], but also finds invisible characters between straight quotes.
  public static Optional<String> suspiciousCharacter(String text) {
    return PastedCharacters.find(text, true);
  }

  private interface Grammar {
    List<Matcher> read(String text);
  }

  /// Parses a list such as `{a="b", c!~"d|e"}`. The braces are optional.
  ///
  /// @throws IllegalArgumentException with Alertmanager's message
  public List<Matcher> list(String text) {
    return read(text, Utf8Matchers::list, ClassicMatchers::list);
  }

  /// Parses one matcher, such as `a=~"b.*"`.
  ///
  /// @throws IllegalArgumentException with Alertmanager's message
  public Matcher one(String text) {
    if (mode != Mode.CLASSIC && (text.startsWith("{") || text.endsWith("}"))) {
      throw new IllegalArgumentException("unexpected open or close brace: " + text);
    }
    return read(text, Utf8Matchers::one, each -> List.of(ClassicMatchers.one(each))).getFirst();
  }

  private List<Matcher> read(String text, Grammar utf8, Grammar classic) {
    RequestMemory.charge(
        MATCHER_BYTES * (1 + text.chars().filter(c -> c == ',').count())
            + CHARACTER_BYTES * text.length());
    return switch (mode) {
      case UTF8 -> utf8.read(text);
      case CLASSIC -> classic.read(text);
      case FALLBACK -> either(text, utf8, classic);
    };
  }

  private List<Matcher> either(String text, Grammar utf8, Grammar classic) {
    List<Matcher> modern;
    try {
      modern = utf8.read(text);
    } catch (IllegalArgumentException e) {
      List<Matcher> old = classic.read(text);
      warn(
          "Alertmanager is moving to a new parser for labels and matchers, and this input"
              + " is incompatible",
          text,
          e.getMessage(),
          old);
      return old;
    }
    try {
      List<Matcher> old = classic.read(text);
      if (!old.equals(modern)) {
        warn("Matchers input has disagreement", text, "", old);
        return old;
      }
    } catch (IllegalArgumentException e) {
      return modern;
    }
    return modern;
  }

  private void warn(String message, String text, @Nullable String problem, List<Matcher> meaning) {
    LOG.atWarn()
        .addKeyValue("input", text)
        .addKeyValue("origin", origin)
        .addKeyValue("err", problem)
        .addKeyValue("suggestion", MatcherText.of(meaning))
        .log(message);
  }
}
