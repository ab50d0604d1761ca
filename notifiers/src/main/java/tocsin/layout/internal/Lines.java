package tocsin.layout.internal;

import tocsin.integration.Cut;
import tocsin.integration.TextLimit;
import tocsin.labels.Labels;

import java.util.StringJoiner;

/// Makes one line of limited size from users' text.
final class Lines {
    private static final TextLimit ESCAPED = new TextLimit(0, TextLimit.Unit.JSON_BYTES);
    private static final int MAX_VALUE = 120;
    private static final int MAX_LABELS = 700;

    private Lines() {}

    /// The bytes that a text takes at most in JSON or HTML.
    static int size(String text) {
        return ESCAPED.length(text);
    }

    /// Line breaks, control characters and changes of the writing direction become one space.
    static String of(String text, int maxSize) {
        var line = new StringBuilder();
        boolean afterGap = false;
        for (int i = 0; i < text.length() && line.length() <= maxSize; i++) {
            char c = text.charAt(i);
            boolean isGap =
                    c == ' '
                            || Character.isISOControl(c)
                            || (c >= 0x2028 && c <= 0x202e)
                            || (c >= 0x2066 && c <= 0x2069);
            if (!isGap) {
                line.append(afterGap && !line.isEmpty() ? " " : "").append(c);
            }
            afterGap = isGap;
        }
        return new TextLimit(maxSize, TextLimit.Unit.JSON_BYTES).cut(line.toString());
    }

    static String of(Labels labels) {
        var line = new StringJoiner(" · ");
        labels.forEachLabel((name, value) -> line.add(name + "=" + Cut.toRunes(value, MAX_VALUE)));
        return of(line.toString(), MAX_LABELS);
    }
}
