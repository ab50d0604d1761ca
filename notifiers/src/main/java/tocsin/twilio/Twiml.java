package tocsin.twilio;

import com.google.common.xml.XmlEscapers;
import java.net.URI;

/// Writes the XML that tells Twilio what to do.
final class Twiml {
  /// Does nothing.
  static final String NOTHING = "<Response/>";

  private Twiml() {}

  /// Speaks a text.
  static String say(String text) {
    return "<Response><Say>" + escape(text) + "</Say></Response>";
  }

  /// Speaks a text, and posts the first key that is pressed to a URL.
  static String askForKey(String text, URI action) {
    return "<Response><Gather numDigits=\"1\" action=\""
        + escape(action.toString())
        + "\"><Say>"
        + escape(text)
        + " Press 1 to acknowledge.</Say></Gather></Response>";
  }

  /// Replies to an SMS.
  static String message(String text) {
    return "<Response><Message>" + escape(text) + "</Message></Response>";
  }

  /// Replaces the characters that XML forbids, because Twilio would speak an error instead.
  private static String escape(String text) {
    return XmlEscapers.xmlContentEscaper()
        .escape(text.replaceAll("[\\p{Cntrl}\\p{Cs}\\x{FFFE}\\x{FFFF}]", " "));
  }
}
