package tocsin.server.api.alertmanager;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Rewrites Jackson's syntax errors to match Go's, which users search for. Other errors only lose
/// Jackson's description of the source.
final class JsonErrors {
  private static final Pattern TOKEN = Pattern.compile("Unrecognized token '(.)");
  private static final Pattern CHARACTER = Pattern.compile("Unexpected character \\('(.)' ");
  private static final Pattern SOURCE = Pattern.compile(" ?\\(?(start marker )?at \\[Source.*$");

  private JsonErrors() {}

  static String message(JsonProcessingException e) {
    if (e instanceof JsonEOFException) {
      return "unexpected EOF";
    }
    String line =
        e.getLocation() == null || e.getLocation().getLineNr() < 2
            ? ""
            : " (line " + e.getLocation().getLineNr() + ")";
    return cause(String.valueOf(e.getOriginalMessage())) + line;
  }

  private static String cause(String text) {
    if (text.contains("character ('/'") || text.contains("character ('#'")) {
      return "invalid character: JSON does not allow comments";
    }
    for (Pattern pattern : new Pattern[] {TOKEN, CHARACTER}) {
      Matcher matcher = pattern.matcher(text);
      if (matcher.find()) {
        return "invalid character '" + matcher.group(1) + "' looking for beginning of value";
      }
    }
    return SOURCE.matcher(text).replaceFirst("");
  }
}
