package tocsin.server.calendar;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.Semaphore;
import tocsin.config.settings.CalendarFeed;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.oncall.CalendarSchema.Content;
import tocsin.oncall.Calendars;
import tocsin.oncall.Schedule;

/// Downloads and reads calendars. Thread-safe.
public final class CalendarDownloads implements Calendars.Loader {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Network network;

  /// Bounds the memory for files, which all become due at the same time.
  private final Semaphore slots = new Semaphore(4, true);

  public CalendarDownloads(Network network) {
    this.network = network;
  }

  @Override
  public Content load(Schedule.Feed feed, ZoneId location, Instant from, Instant until)
      throws IOException, InterruptedException {
    var source = (CalendarFeed) feed;
    slots.acquire();
    try {
      var request =
          new HttpSender.Request(
              "GET",
              CalendarFeed.parse(source.url().reveal()),
              new byte[0],
              source.userAgent().map(agent -> Map.of("User-Agent", agent)).orElse(Map.of()),
              TIMEOUT);
      HttpSender.Whole response = new HttpSender(source.http(), network).whole(request);
      if (response.status() != 200) {
        throw new IOException("the server responded with status " + response.status());
      }
      return CalendarReader.read(response.body(), location, from, until);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      slots.release();
    }
  }
}
