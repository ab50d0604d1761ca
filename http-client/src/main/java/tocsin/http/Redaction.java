package tocsin.http;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// Takes our secrets out of what others say: who is asked may well repeat the URL or the key that
/// it was asked with.
///
/// @param secrets what nobody else may know
public record Redaction(List<Secret> secrets) {
    private static final String HIDDEN = "<secret>";
    private static final String CUT = "…";

    /// Shorter ones are no secrets, and would be found in any text.
    private static final int SHORTEST = 4;

    /// What stands between the slashes of a URL is a secret if it is as long as one.
    private static final int SHORTEST_PART = 8;

    private static final Pattern ACTION = Pattern.compile("\\{\\{.*?}}", Pattern.DOTALL);
    private static final Pattern URL =
            Pattern.compile("https?://(?:[^/?#@:]*:?([^/?#@]*)@)?[^/?]*(.*)", Pattern.DOTALL);
    private static final Pattern BETWEEN = Pattern.compile("[/?&=#]+");

    /// Copies the secrets.
    public Redaction {
        secrets = List.copyOf(secrets);
    }

    /// A text without secrets, and without the beginning of one where it was cut.
    public String of(String text) {
        String said = text;
        for (String word : words()) {
            said = said.replace(word, HIDDEN);
            said = withoutBeginning(said, word);
        }
        return said;
    }

    private static String withoutBeginning(String text, String word) {
        if (!text.endsWith(CUT)) {
            return text;
        }
        String said = text.substring(0, text.length() - CUT.length());
        for (int length = Math.min(word.length(), said.length()); length >= SHORTEST; length--) {
            if (said.endsWith(word.substring(0, length))) {
                return said.substring(0, said.length() - length) + HIDDEN + CUT;
            }
        }
        return text;
    }

    /// The longest first, so that none is left in pieces.
    private List<String> words() {
        var words = new ArrayList<String>();
        for (Secret secret : secrets) {
            try {
                add(secret.reveal(), words);
            } catch (IOException e) {
                // a file that cannot be read was not sent either
            }
        }
        words.sort(Comparator.comparingInt(String::length).reversed());
        return words;
    }

    private static void add(String secret, List<String> words) {
        for (String literal : ACTION.split(secret, -1)) {
            var url = URL.matcher(literal);
            if (literal.length() >= SHORTEST) {
                words.add(literal);
            }
            if (url.matches()) {
                String password = url.group(1);
                if (password != null && password.length() >= SHORTEST) {
                    words.add(password);
                }
                for (String part : BETWEEN.split(url.group(2), -1)) {
                    if (part.length() >= SHORTEST_PART) {
                        words.add(part);
                    }
                }
            }
        }
    }
}
