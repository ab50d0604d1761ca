package tocsin.alert;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Keeps phone numbers out of errors, which reach viewers, other teams, chats and the log.
public final class PhoneNumbers {
  private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";

  private static final String TIME = "\\d\\d:[\\d:.]{2,20}(?:[+-]\\d\\d:?\\d\\d)?";
  private static final String ID_NAME =
      "(?:request|req|trace|correlation|ref|reference|ticket|incident|id)";
  private static final String ID_VALUE = "\\d{1,30}(?:-\\d{1,30}){0,5}";

  /// Digits that help to find the cause: a date, an IP address, a UUID, or a request's number.
  private static final String READABLE =
      String.join(
          "|",
          "(?:19|20)\\d\\d-[01]\\d-[0-3]\\d(?:[T ]" + TIME + ")?",
          "[0-3]\\d[.-][0-3]\\d[.-](?:19|20)\\d\\d",
          OCTET + "(?:\\." + OCTET + "){3}",
          "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
          ID_NAME + "(?:[ _-]?(?:id|number|no))?[\"' :=#.]{1,5}" + ID_VALUE);

  /// Providers quote a number as it was sent, URL-encoded, in national form, or partly masked.
  private static final String NUMBER =
      "(?:\\+|%2B|\\\\u002B)\\d(?:[ ().-]{0,2}[\\dX*]){2,20}"
          + "|\\(?\\b\\d(?:[ ().-]{0,2}[\\dX*]){6,20}(?!\\w)";

  private static final Pattern EITHER =
      Pattern.compile("(?i)\\b(?<readable>" + READABLE + ")(?![.-]?\\d)|" + NUMBER);

  private PhoneNumbers() {}

  /// Replaces all that looks like a phone number.
  public static String hide(String text) {
    return EITHER
        .matcher(text)
        .replaceAll(found ->
            found.group("readable") == null ? "<number>" : Matcher.quoteReplacement(found.group()));
  }
}
