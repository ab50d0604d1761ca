package tocsin.server.http.security;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/// Finds route tokens wherever the clients of heartbeats and calendars can put one.
final class PresentedTokens {
  private PresentedTokens() {}

  static List<String> of(Request request) {
    var found = new ArrayList<String>();
    String[] header =
        Objects.requireNonNullElse(request.getHeaders().get(HttpHeader.AUTHORIZATION), "")
            .split(" +", 2);
    try {
      if (header.length == 2) {
        switch (header[0].toLowerCase(Locale.ROOT)) {
          case "bearer", "geniekey" -> found.add(header[1].strip());
          case "basic" -> {
            String login =
                new String(Base64.getDecoder().decode(header[1].strip()), StandardCharsets.UTF_8);
            found.add(login.substring(login.indexOf(':') + 1));
          }
          default -> {}
        }
      }
      Stream.of(Objects.requireNonNullElse(request.getHttpURI().getQuery(), "").split("&", -1))
          .filter(pair -> pair.startsWith("apiKey=") || pair.startsWith("token="))
          .findFirst()
          // A plus sign is more likely part of a Base64 token than a space.
          .map(pair -> pair.substring(pair.indexOf('=') + 1).replace("+", "%2B"))
          .ifPresent(value -> found.add(URLDecoder.decode(value, StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException _) {
      // What is malformed is no token, and the request needs a login.
    }
    return found;
  }
}
