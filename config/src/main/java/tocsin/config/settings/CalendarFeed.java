package tocsin.config.settings;

import java.net.URI;
import java.util.Optional;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.net.WebUrl;
import tocsin.oncall.Schedule;

/// Where the calendar of a schedule is downloaded.
public record CalendarFeed(Secret url, HttpSettings http, Optional<String> userAgent)
    implements Schedule.Feed {
  @Override
  public int fingerprint() {
    return url.hashCode();
  }

  /// Parses the URL of a calendar. `webcal:` means `https:`.
  ///
  /// @throws IllegalArgumentException without the URL in its message
  public static URI parse(String text) {
    String url = text.strip().replaceFirst("(?i)^webcals?:", "https:");
    if (WebUrl.problem(url).isPresent()) {
      throw new IllegalArgumentException(
          "expected a URL that starts with https://, http:// or webcal://");
    }
    return WebUrl.http(url);
  }
}
