package tocsin.server.trends;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.layout.MessageProvider;
import tocsin.layout.Trend;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.quota.TokenBucket;

/// Limits what the trends of messages may cost. A page never waits long for one, and never fails
/// because of one. Thread-safe.
public final class TrendSearches {
  private static final Logger LOG = LoggerFactory.getLogger(TrendSearches.class);

  /// Higher delays a page for a slow storage, and lower loses more trends.
  private static final Duration TIMEOUT = Duration.ofMillis(800);

  /// The first search also loads its code and opens a connection. It costs a page this much only
  /// once, and only if the storage hangs.
  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(3);

  /// More messages than this at once, or than one in each interval after that, are a storm.
  static final int BURST = 16;

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final InstantSource clock;
  private final Counter searches;
  private final ReentrantLock lock = new ReentrantLock();
  private final TokenBucket rate = new TokenBucket(BURST);

  /// Searches that have timed out and still run. They are not interrupted, which would close the
  /// store's files, but no other starts meanwhile.
  private final Set<Thread> overdue = new HashSet<>();

  private volatile Function<String, Search> byReceiver = _ -> _ -> Optional.empty();

  /// Whether a search has found a trend or has timed out since the start.
  private volatile boolean isWarm;

  /// Whether a search has failed since the last trend was found. Only the first gets a warning.
  private final AtomicBoolean isFailing = new AtomicBoolean();

  /// Finds the trends of one message.
  public interface Search {
    Optional<Trend> of(Alert alert) throws InterruptedException;
  }

  public TrendSearches(InstantSource clock, PrometheusRegistry registry) {
    this.clock = clock;
    searches =
        Counter.builder()
            .name("tocsin_message_trends_total")
            .help("Searches for the trends of a message, by result.")
            .labelNames("result")
            .register(registry);
    searches.initLabelValues("found");
  }

  /// Sets how a search begins for a receiver, once the storages are open.
  public void use(Function<String, Search> source) {
    byReceiver = source;
  }

  /// Serves the integrations that have the built-in layout.
  public void serve(List<Receiver> receivers) {
    for (Receiver receiver : receivers) {
      for (Integration each : receiver.integrations()) {
        MessageProvider.of(each.notifier())
            .flatMap(MessageProvider::layout)
            .ifPresent(layout -> layout.use(alerts -> find(receiver.name(), alerts)));
      }
    }
  }

  Map<Fingerprint, Trend> find(String receiver, List<Alert> alerts) throws InterruptedException {
    if (!admit()) {
      searches.labelValues("skipped").inc();
      return Map.of();
    }
    var found = new ConcurrentHashMap<Fingerprint, Trend>();
    Thread search = Thread.ofVirtual().name("trend").start(() -> search(receiver, alerts, found));
    boolean hasEnded = search.join(isWarm ? TIMEOUT : FIRST_TIMEOUT);
    if (!hasEnded || !found.isEmpty()) {
      isWarm = true;
    }
    if (hasEnded) {
      searches.labelValues(found.isEmpty() ? "none" : "found").inc();
    } else {
      searches.labelValues("timeout").inc();
      lock.lock();
      try {
        overdue.add(search);
      } finally {
        lock.unlock();
      }
    }
    return new HashMap<>(found);
  }

  private boolean admit() {
    lock.lock();
    try {
      overdue.removeIf(each -> !each.isAlive());
      Instant now = clock.instant();
      if (!overdue.isEmpty() || rate.delay(now, INTERVAL).isPositive()) {
        return false;
      }
      rate.take(now, INTERVAL);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void search(String receiver, List<Alert> alerts, Map<Fingerprint, Trend> found) {
    try {
      Search search = byReceiver.apply(receiver);
      for (Alert alert : alerts) {
        search.of(alert).ifPresent(trend -> found.put(alert.fingerprint(), trend));
      }
      if (!found.isEmpty()) {
        isFailing.set(false);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.atLevel(isFailing.getAndSet(true) ? Level.DEBUG : Level.WARN)
          .addKeyValue("receiver", receiver)
          .addKeyValue("err", e.getMessage())
          .log("A message has no trend, because its query failed");
    }
  }
}
