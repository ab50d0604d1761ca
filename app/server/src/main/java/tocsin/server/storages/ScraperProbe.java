package tocsin.server.storages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.http.HttpSender;
import tocsin.server.member.rules.IngestionDelays;
import tocsin.storage.remote.StorageUrls;
import tocsin.storage.remote.Transport;

/// Asks a storage for its flags, to learn whether it is a Prometheus that accepts no pushed
/// samples. Such a server commits each scrape at once. Thread-safe.
final class ScraperProbe implements IngestionDelays.Server {
  private static final Logger LOG = LoggerFactory.getLogger(ScraperProbe.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  /// A start or reload waits this long for each server that hangs.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final long VALID_NANOS = Duration.ofMinutes(5).toNanos();

  private final List<URI> servers;
  private final SenderTransport transport;
  private final AtomicLong askedAt = new AtomicLong(System.nanoTime() - VALID_NANOS);
  private volatile boolean onlyScrapes;

  /// @param servers the base URLs of equivalent servers; none if the storage is no Prometheus
  ScraperProbe(List<URI> servers, SenderTransport transport) {
    this.servers = servers;
    this.transport = transport;
  }

  /// The base URLs of those remote read URLs that have Prometheus's path.
  static List<URI> serversOfRead(List<URI> urls) {
    return urls.stream()
        .filter(url -> url.getPath().endsWith("/api/v1/read"))
        .map(url -> URI.create(url.toString().replaceFirst("/api/v1/read(\\?|$)", "$1")))
        .toList();
  }

  @Override
  public void identify() {
    if (takeTurn()) {
      ask();
    }
  }

  @Override
  public boolean onlyScrapes() {
    if (takeTurn()) {
      Thread.ofVirtual().name("storage-flags").start(this::ask);
    }
    return onlyScrapes;
  }

  private boolean takeTurn() {
    long last = askedAt.get();
    long now = System.nanoTime();
    return now - last >= VALID_NANOS && askedAt.compareAndSet(last, now);
  }

  /// While no server answers, the last answer stays.
  private void ask() {
    for (URI server : servers) {
      URI flags = StorageUrls.resolve(server, "api/v1/status/flags", null);
      try {
        Transport.Answer answer =
            transport.ask(new HttpSender.Request("GET", flags, new byte[0], Map.of(), TIMEOUT));
        if (answer.status() / 100 != 5 && answer.status() != 429) {
          onlyScrapes =
              answer.status() == 200 && receivesNothing(JSON.readTree(answer.body()).path("data"));
          return;
        }
      } catch (IOException e) {
        LOG.atDebug()
            .addKeyValue("server", Transport.shown(server))
            .log("Reading a storage's flags failed: {}", e.getClass().getSimpleName());
      }
    }
  }

  private static boolean receivesNothing(JsonNode flags) {
    String features = flags.path("enable-feature").asText();
    return flags.path("web.enable-remote-write-receiver").asText().equals("false")
        && !flags.path("web.enable-otlp-receiver").asText().equals("true")
        && !features.contains("write-receiver");
  }
}
