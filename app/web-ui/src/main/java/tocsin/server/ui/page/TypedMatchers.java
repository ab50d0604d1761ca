package tocsin.server.ui.page;

import tocsin.labels.Matcher;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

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
                            "expected a comma before %s, or quotes around a value with spaces"
                                    .formatted(found.group(1)));
                });
        return parser.apply(BARE_NAME.matcher(text).replaceFirst("alertname=\"$0\""));
    }
}
