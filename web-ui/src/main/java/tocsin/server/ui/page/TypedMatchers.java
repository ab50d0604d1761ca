package tocsin.server.ui.page;

import tocsin.labels.Matcher;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Matchers as people type them into a form: one in each line, too. Between two others a comma is
/// asked for, because the older of upstream's grammars takes `a=b c=d` for one matcher, and a
/// silence by it would silence nothing.
public record TypedMatchers(Function<String, List<Matcher>> parser)
        implements Function<String, List<Matcher>> {
    private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\])*+\"";
    private static final Pattern QUOTED_OR_BREAK =
            Pattern.compile(QUOTED + "|(\\{)[\\s,]*|[\\s,]*(\\})|[\\s,]*[\\r\\n][\\s,]*");
    private static final Pattern TWO_IN_ONE =
            Pattern.compile(QUOTED + "|[^\\s,{}=!~\"]\\s+([^\\s,{}=!~\"]+\\s*(?:=|!=|!~).*)");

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
        String text = QUOTED_OR_BREAK.matcher(typed.strip()).replaceAll(TypedMatchers::inOneLine);
        TWO_IN_ONE
                .matcher(text)
                .results()
                .filter(found -> found.group(1) != null)
                .findFirst()
                .ifPresent(found -> {
                    throw new IllegalArgumentException(
                            "expected a comma before %s, or quotes around a value with blanks"
                                    .formatted(found.group(1)));
                });
        return parser.apply(text);
    }
}
