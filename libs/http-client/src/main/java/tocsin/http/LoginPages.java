package tocsin.http;

import java.io.IOException;
import java.io.Serial;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.util.UrlEncoded;

/// Recognizes a proxy that wants a person to log in. Its page has a 2xx status, although the
/// request has reached no receiver.
///
/// A receiver's result page may have any words in its text and its URL, such as those of an alert
/// about logins. So words count only on a page that could ask for a login.
final class LoginPages {
  private static final String LOG_IN = "(log|sign)[-_ ]?(in|on)";

  /// Words in a URL that mean a login, and those that the URL of a receiver may have too.
  private static final Pattern STRONG_WORD = word(LOG_IN + "|sso|saml2?|authorize");

  private static final Pattern WEAK_WORD = word("o?auth[2n]?|authenticate|oidc|idp|cas");

  private static final Pattern ASKS_FOR_LOGIN =
      Pattern.compile(
          "(?i)<input\\s[^>]{0,2000}?\\b(type\\s*=\\s*[\"']?password|SAMLRequest)\\b"
              + "|<(title|h1)\\b[^<]{0,200}?\\b"
              + LOG_IN
              + "\\b");

  /// These are no proof on the page of a receiver that has not redirected.
  private static final Pattern OFFERS_LOGIN =
      Pattern.compile(
          "(?i)<input\\s[^>]{0,2000}?=\\s*[\"']?(user(name)?|e-?mail|identifier|login)\\b"
              + "|<(button|h2)\\b[^<]{0,500}?\\b"
              + LOG_IN
              + "\\b|\\b"
              + LOG_IN
              + " (with|to continue)\\b");

  /// A page without any of these can neither ask for a login nor lead to one by itself.
  private static final Pattern MAY_ASK =
      Pattern.compile(
          "(?i)<(form|input|button|select|textarea|script)\\b"
              + "|<meta\\s[^>]{0,2000}?\\bhttp-equiv\\s*=\\s*[\"']?refresh");

  /// A form, or a script that may build one.
  private static final Pattern INTERACTIVE = Pattern.compile("(?i)<(form|script)\\b");

  private LoginPages() {}

  /// The request has led to a login.
  static final class LoginRequiredException extends IOException {
    @Serial private static final long serialVersionUID = 1L;

    LoginRequiredException() {
      super("the request has led to a login page; check the credentials in http_config");
    }
  }

  private static Pattern word(String alternatives) {
    return Pattern.compile("(?i)(?<![a-z])(" + alternatives + ")(?![a-z])");
  }

  /// Whether a redirect has the parameters of SAML or OAuth, so that it need not be followed.
  static boolean isLogin(URI from, URI to) {
    Map<String, String> added = addedParameters(from, to);
    return added.containsKey("SAMLRequest")
        || (added.containsKey("client_id")
            && (added.containsKey("redirect_uri") || added.containsKey("response_type")));
  }

  /// Whether the page to which a redirect has led is a login.
  static boolean isLogin(URI from, URI to, Exchange.Raw response) {
    Optional<String> page = page(response);
    return page.isPresent()
        && (adds(STRONG_WORD, from, to)
            || adds(WEAK_WORD, from, to)
            || OFFERS_LOGIN.matcher(page.get()).find()
            || (leadsBack(from, to) && INTERACTIVE.matcher(page.get()).find()));
  }

  /// Whether a response is a page that asks for a login.
  static boolean isLogin(Exchange.Raw response) {
    return page(response).filter(ASKS_FOR_LOGIN.asPredicate()).isPresent();
  }

  /// The text of a web page that could ask for a login.
  private static Optional<String> page(Exchange.Raw response) {
    String type = Objects.toString(response.headers().get(HttpHeader.CONTENT_TYPE), "");
    boolean isPage = response.status() / 100 == 2 && type.toLowerCase(Locale.ROOT).contains("html");
    if (!isPage) {
      return Optional.empty();
    }
    String text = response.text();
    boolean mayAsk = response.headers().contains("Refresh") || MAY_ASK.matcher(text).find();
    return mayAsk ? Optional.of(text) : Optional.empty();
  }

  private static boolean adds(Pattern word, URI from, URI to) {
    return word.matcher(to.getRawAuthority() + " " + to.getPath()).find()
        && !word.matcher(from.getRawAuthority() + " " + from.getPath()).find();
  }

  /// A proxy may know the server under another name, so only the path is compared.
  private static boolean leadsBack(URI from, URI to) {
    String original = Objects.toString(from.getPath(), "");
    return addedParameters(from, to).values().stream()
        .map(value -> value.replaceFirst("(?s)\\?.*", "").replaceFirst("^https?://[^/]+/?", "/"))
        .anyMatch((original.isEmpty() ? "/" : original)::equals);
  }

  private static Map<String, String> addedParameters(URI from, URI to) {
    Map<String, String> added = parameters(to);
    added.entrySet().removeAll(parameters(from).entrySet());
    return added;
  }

  private static Map<String, String> parameters(URI url) {
    var found = new HashMap<String, String>();
    try {
      UrlEncoded.decodeTo(
          Objects.toString(url.getRawQuery(), ""), found::put, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      // A query that is not text names no login.
    }
    return found;
  }
}
