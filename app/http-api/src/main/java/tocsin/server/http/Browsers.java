package tocsin.server.http;

import java.util.Objects;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;

/// Distinguishes browsers from programs, by headers that a page cannot remove. Over plain HTTP,
/// browsers send no `Sec-Fetch-*`, and a `GET` of a page's own site has no `Origin`.
final class Browsers {
  private Browsers() {}

  /// Whether a browser has made a request. `Origin` is not considered, since programs may set it.
  static boolean sent(HttpFields headers) {
    String agent = Objects.requireNonNullElse(headers.get(HttpHeader.USER_AGENT), "");
    boolean hasLanguage = headers.contains(HttpHeader.ACCEPT_LANGUAGE);
    // PowerShell and uptime monitors also call themselves Mozilla.
    if (agent.startsWith("Mozilla/") && (hasLanguage || agent.contains("Gecko"))) {
      return true;
    }
    // Some browsers let a page replace User-Agent, but not these headers. Grafana's proxy
    // passes Accept-Language on, and removes them. Node.js sends Sec-Fetch-Mode, which a page
    // on plain HTTP cannot.
    return hasLanguage
        && !headers.contains("Sec-Fetch-Mode")
        && (headers.contains(HttpHeader.CONNECTION, "keep-alive")
            || headers.contains(HttpHeader.REFERER));
  }
}
