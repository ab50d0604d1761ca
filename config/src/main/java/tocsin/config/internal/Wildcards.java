package tocsin.config.internal;

import java.util.regex.Pattern;

/// The patterns with which `tocsin.yml` selects rule files and groups.
public final class Wildcards {
    private Wildcards() {}

    /// `*` matches any text and `?` one character.
    public static Pattern compile(String text) {
        var pattern = new StringBuilder();
        for (String part : text.split("(?<=[*?])|(?=[*?])", -1)) {
            pattern.append(
                    switch (part) {
                        case "*" -> ".*";
                        case "?" -> ".";
                        default -> Pattern.quote(part);
                    });
        }
        return Pattern.compile(pattern.toString(), Pattern.DOTALL);
    }
}
