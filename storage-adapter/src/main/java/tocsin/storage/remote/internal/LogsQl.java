package tocsin.storage.remote.internal;

/// What is known of a LogsQL query without parsing it.
public final class LogsQl {
    private LogsQl() {}

    /// Whether LogsQL has `_time:` before its first pipe, and outside quotes and comments.
    public static boolean hasTimeFilter(String query) {
        int depth = 0;
        for (int i = 0; i < query.length(); i++) {
            char next = query.charAt(i);
            if (next == '"' || next == '\'' || next == '`' || next == '#') {
                i = endOfText(query, i);
            } else if (next == '(' || next == ')') {
                depth += next == '(' ? 1 : -1;
            } else if (next == '|' && depth <= 0) {
                return false;
            } else if (query.startsWith("_time:", i)
                    && (i == 0 || !isInName(query.charAt(i - 1)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInName(char character) {
        return Character.isLetterOrDigit(character) || character == '_' || character == '.';
    }

    /// The index of what closes a quoted text or a comment.
    private static int endOfText(String query, int start) {
        char opening = query.charAt(start);
        char closing = opening == '#' ? '\n' : opening;
        boolean escapes = opening == '"' || opening == '\'';
        int i = start + 1;
        while (i < query.length() && query.charAt(i) != closing) {
            i += escapes && query.charAt(i) == '\\' ? 2 : 1;
        }
        return i;
    }
}
