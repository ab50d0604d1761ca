package tocsin.server.http.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.Base64;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.StringUtil;

/// A response that is sent without calling the application.
sealed interface Reply {
  void send(Response response, Callback callback);

  /// The status's standard text, as upstream sends it.
  static Reply status(int status) {
    return new Text(status, HttpStatus.getMessage(status));
  }

  record Text(int status, String message) implements Reply {
    @Override
    public void send(Response response, Callback callback) {
      write(response, status, "text/plain", message + "\n", callback);
    }
  }

  record Redirect(String location) implements Reply {
    @Override
    public void send(Response response, Callback callback) {
      response.getHeaders().put(HttpHeader.LOCATION, location);
      write(response, HttpStatus.FOUND_302, "text/plain", "", callback);
    }
  }

  /// Continues to a login URL, after adding the browser's fragment to its parameter `next`. If the
  /// script cannot run, the page continues without the fragment.
  record FragmentPage(String loginUrl) implements Reply {
    private static final String SCRIPT =
        """
        const url = new URL(document.links[0].href);
        url.searchParams.set("next", url.searchParams.get("next") + location.hash);
        location.replace(url);
        """;
    private static final String POLICY =
        "default-src 'none'; script-src 'sha256-%s'"
            .formatted(
                Base64.getEncoder()
                    .encodeToString(Hashing.sha256().hashString(SCRIPT, UTF_8).asBytes()));

    @Override
    public void send(Response response, Callback callback) {
      response.getHeaders().put("Content-Security-Policy", POLICY);
      String html =
          """
          <!DOCTYPE html>
          <html lang="en">
          <title>Tocsin</title>
          <meta name="color-scheme" content="light dark">
          <meta http-equiv="refresh" content="2; url=%1$s">
          <p><a href="%1$s">Log in</a></p>
          <script>%2$s</script>
          </html>
          """
              .formatted(StringUtil.sanitizeXmlString(loginUrl), SCRIPT);
      write(response, HttpStatus.OK_200, "text/html", html, callback);
    }
  }

  /// Has its own styles, because assets require authentication.
  record LoginPage(int status, String message, String loginUrl) implements Reply {
    @Override
    public void send(Response response, Callback callback) {
      response
          .getHeaders()
          .put("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'");
      String html =
          """
          <!DOCTYPE html>
          <html lang="en">
          <title>Tocsin</title>
          <meta name="viewport" content="width=device-width, initial-scale=1">
          <meta name="color-scheme" content="light dark">
          <main style="font: 1rem/1.5 system-ui; max-width: 32rem; margin: 20vh auto">
          <h1>Tocsin</h1>
          <p>%s</p>
          <p><a href="%s">Log in again</a></p>
          </main>
          </html>
          """
              .formatted(
                  StringUtil.sanitizeXmlString(message), StringUtil.sanitizeXmlString(loginUrl));
      write(response, status, "text/html", html, callback);
    }
  }

  private static void write(
      Response response, int status, String type, String body, Callback callback) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, type + "; charset=utf-8");
    response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
    response.getHeaders().put("X-Content-Type-Options", "nosniff");
    Content.Sink.write(response, true, body, callback);
  }
}
