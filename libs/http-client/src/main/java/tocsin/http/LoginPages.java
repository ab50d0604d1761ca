package tocsin.http;

import java.io.IOException;
import java.io.Serial;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.util.UrlEncoded;

/// Recognizes a proxy that wants a person to log in. Its page has a 2xx status, although the
/// request has reached no receiver.
final class LoginPages {
  private static final Pattern PASSWORD_FIELD =
      Pattern.compile("(?i)<input\\s[^>]{0,2000}?\\btype\\s*=\\s*[\"']?password\\b");

  private LoginPages() {}

  /// The request has led to a login.
  static final class LoginRequiredException extends IOException {
    @Serial private static final long serialVersionUID = 1L;

    LoginRequiredException() {
      super("the request has led to a login page; check the credentials in http_config");
    }
  }

  /// Whether a redirect carries the parameters of OAuth or SAML, or an address to return to.
  static boolean isLogin(URI from, URI to) {
    Map<String, String> added = parameters(to);
    added.entrySet().removeAll(parameters(from).entrySet());
    return added.containsKey("SAMLRequest")
        || (added.containsKey("client_id")
            && (added.containsKey("redirect_uri") || added.containsKey("response_type")))
        || added.values().stream().anyMatch(value -> leadsBack(value, from));
  }

  /// A proxy may know the server under another name, so only the path is compared.
  private static boolean leadsBack(String value, URI from) {
    String path = value.replaceFirst("(?s)\\?.*", "").replaceFirst("^https?://[^/]+/?", "/");
    String original = Objects.toString(from.getPath(), "");
    return path.equals(original.isEmpty() ? "/" : original);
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

  /// Whether a response is a page that asks for a password.
  static boolean isLogin(Exchange.Raw response) {
    String type = Objects.toString(response.headers().get(HttpHeader.CONTENT_TYPE), "");
    return response.status() / 100 == 2
        && type.toLowerCase(Locale.ROOT).contains("html")
        && PASSWORD_FIELD.matcher(response.text()).find();
  }
}
