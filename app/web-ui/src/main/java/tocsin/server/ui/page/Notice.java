package tocsin.server.ui.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/// The response of a form that has acted: a redirect, so that a reload repeats nothing, and a
/// sentence on what was done. A cookie carries the sentence to the next page, so that no link can
/// make the console claim anything.
public final class Notice {
  private static final String COOKIE = "tocsin_notice";
  private static final int LIFE_SECONDS = 120;

  /// Keeps the cookie below 4 KiB in any script.
  private static final int MAX_LENGTH = 900;

  private Notice() {}

  /// Leads to a path below the root, whose page shows the text once.
  public static Response done(UriInfo uri, String path, String text) {
    return redirect(Rendering.root(uri) + path, Ascii.truncate(text, MAX_LENGTH, "…"));
  }

  static Response redirect(String location, String text) {
    String value = Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    return Response.status(303)
        .header(HttpHeaders.LOCATION, location)
        .cookie(cookie(value, LIFE_SECONDS))
        .build();
  }

  static Optional<String> of(Map<String, ? extends Cookie> cookies) {
    try {
      return Optional.ofNullable(cookies.get(COOKIE))
          .map(Cookie::getValue)
          .map(value -> new String(Base64.getUrlDecoder().decode(value), UTF_8))
          .filter(text -> !text.isEmpty());
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Removes the notice from the browser.
  static NewCookie shown() {
    return cookie("", 0);
  }

  private static NewCookie cookie(String value, int seconds) {
    return new NewCookie.Builder(COOKIE)
        .value(value)
        .path("/")
        .maxAge(seconds)
        .httpOnly(true)
        .sameSite(NewCookie.SameSite.LAX)
        .build();
  }
}
