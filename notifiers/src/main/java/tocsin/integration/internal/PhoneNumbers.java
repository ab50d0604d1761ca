package tocsin.integration.internal;

import java.util.regex.Pattern;

/// Keeps phone numbers out of errors, which viewers, other teams and the log can see.
public final class PhoneNumbers {
    /// Providers quote a number as it was sent, URL-encoded, in national form, or partly masked.
    private static final Pattern NUMBER =
            Pattern.compile(
                    "(?i)(?:\\+|%2B|\\\\u002B)\\d(?:[ ().-]{0,2}[\\dX*]){2,20}"
                            + "|\\(?\\b\\d(?:[ ().-]{0,2}[\\dX*]){6,20}(?!\\w)");

    private PhoneNumbers() {}

    /// Replaces all that looks like a number.
    public static String hide(String text) {
        return NUMBER.matcher(text).replaceAll("<number>");
    }
}
