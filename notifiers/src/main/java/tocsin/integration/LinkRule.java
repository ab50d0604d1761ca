package tocsin.integration;

import java.util.regex.Pattern;
import tocsin.integration.Degradation.Cause;

/// The URLs that a provider accepts in an optional field. It refuses the whole message for any
/// other, and a template can render anything.
///
/// @param expected describes the accepted URLs, for the report
public record LinkRule(Pattern accepted, String expected) {
  /// Creates a rule from an expression that must match the whole URL.
  public static LinkRule of(String accepted, String expected) {
    return new LinkRule(Pattern.compile(accepted), expected);
  }

  /// The URL to send, or the empty string if the field must be left out. A blank URL is not
  /// reported, because that is how a template says that there is no link.
  public String apply(String field, String text, Renderer render) {
    String url = text.strip().replace(" ", "%20");
    if (url.isEmpty() || accepted.matcher(url).matches()) {
      return url;
    }
    render.report(Cause.INVALID_CONTENT, field + " is not " + expected);
    return "";
  }
}
