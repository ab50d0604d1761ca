package tocsin.server.ui.page;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.labels.MatcherText;
import tocsin.labels.Quoting;

/// Parses matchers typed into a form, separated by commas or line breaks. As in amtool, a bare
/// first word is an alert name.
///
/// Rejects `a=b c=d`: Alertmanager's classic grammar reads it as one matcher, which would silence
/// nothing.
public record TypedMatchers(Function<String, List<Matcher>> parser)
    implements Function<String, List<Matcher>> {
  private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\])*+\"";
  private static final Pattern QUOTED_OR_BREAK =
      Pattern.compile(QUOTED + "|(\\{)[\\s,]*|[\\s,]*(\\})|[\\s,]*[\\r\\n][\\s,]*");
  private static final Pattern TWO_IN_ONE =
      Pattern.compile(QUOTED + "|[^\\s,{}=!~\"]\\s+([^\\s,{}=!~\"]+\\s*(?:=|!=|!~).*)");

  private static final Pattern BARE_NAME = Pattern.compile("^[\\p{L}\\p{N}_:.-]+(?=\\s*(?:,|$))");

  private static final Pattern QUOTED_NAME = Pattern.compile(QUOTED + "(\\s*+[=!])?");
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}\\p{N}_:./-]+");
  private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\n]]");
  private static final MatcherParser UTF8 = new MatcherParser(MatcherParser.Mode.UTF8, "ui");

  private static String inOneLine(MatchResult found) {
    if (found.group(1) != null || found.group(2) != null) {
      return found.group(1) != null ? "{" : "}";
    }
    return found.group().startsWith("\"")
        ? java.util.regex.Matcher.quoteReplacement(found.group())
        : ", ";
  }

  @Override
  public List<Matcher> apply(String typed) {
    MatcherParser.pastedCharacter(typed.strip())
        .ifPresent(cause -> {
          throw new IllegalArgumentException(cause);
        });
    String text = QUOTED_OR_BREAK.matcher(typed.strip()).replaceAll(TypedMatchers::inOneLine);
    TWO_IN_ONE
        .matcher(text)
        .results()
        .filter(found -> found.group(1) != null)
        .findFirst()
        .ifPresent(found -> {
          throw new IllegalArgumentException(
              "expected a comma before %s, or quotes around a value with spaces"
                  .formatted(found.group(1)));
        });
    String named = BARE_NAME.matcher(text).replaceFirst("alertname=\"$0\"");
    // Only the UTF-8 grammar has quoted names, which text() needs in every mode.
    return QUOTED_NAME.matcher(named).results().anyMatch(found -> found.group(1) != null)
        ? UTF8.list(named)
        : parser.apply(named);
  }

  /// A matcher in a form that survives a trip through a page and a form. Browsers alter control
  /// characters, and the classic grammar has no escapes for them. A quoted name selects the UTF-8
  /// grammar.
  public static String text(Matcher matcher) {
    return PLAIN_NAME.matcher(matcher.name()).matches()
            && !NEEDS_ESCAPE.matcher(matcher.value()).find()
        ? MatcherText.of(matcher)
        : Quoting.quote(matcher.name())
            + matcher.type().operator()
            + Quoting.quote(matcher.value());
  }
}
