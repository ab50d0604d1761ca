package tocsin.server.shadow;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.silence.Silence;

/// Copies Alertmanager's silences, which also shows whether it is up. Thread-safe.
final class SilenceFollower {
  private static final Logger LOG = LoggerFactory.getLogger(SilenceFollower.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /// Limits the load on Alertmanager when many notifications ask for a refresh.
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  private final AlertmanagerClient client;
  private final Consumer<List<Silence>> store;
  private final ReentrantLock polling = new ReentrantLock();
  private long nextPollNanos = System.nanoTime();
  private Set<String> invalid = Set.of();
  private volatile Optional<String> error = Optional.of("not contacted yet");

  SilenceFollower(AlertmanagerClient client, Consumer<List<Silence>> store) {
    this.client = client;
    this.store = store;
  }

  /// Polls until the thread is interrupted.
  void run() {
    try {
      while (true) {
        refresh();
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Why the last poll failed, if it did.
  Optional<String> error() {
    return error;
  }

  void refresh() throws InterruptedException {
    polling.lockInterruptibly();
    try {
      if (System.nanoTime() - nextPollNanos >= 0) {
        poll();
        nextPollNanos = System.nanoTime() + MIN_INTERVAL.toNanos();
      }
    } finally {
      polling.unlock();
    }
  }

  private void poll() throws InterruptedException {
    try {
      List<Silence> silences = valid(client.silences());
      store.accept(silences);
      if (error.isPresent()) {
        LOG.atInfo()
            .addKeyValue("silences", silences.size())
            .log("Shadow mode: following Alertmanager's silences");
      }
      error = Optional.empty();
    } catch (IOException | RejectedExecutionException | CompletionException e) {
      Optional<String> current = Optional.of(String.valueOf(e.getMessage()));
      if (!current.equals(error)) {
        LOG.atWarn()
            .addKeyValue("err", e.getMessage())
            .log("Shadow mode: cannot follow Alertmanager; notifications will be" + " queued");
      }
      error = current;
    }
  }

  private List<Silence> valid(JsonNode listed) {
    var silences = new ArrayList<Silence>();
    var skipped = new HashSet<String>();
    for (JsonNode each : listed) {
      try {
        silences.add(AlertmanagerJson.silence(each));
      } catch (IllegalArgumentException e) {
        String id = each.path("id").asText();
        skipped.add(id);
        if (!invalid.contains(id)) {
          LOG.atWarn()
              .addKeyValue("id", id)
              .addKeyValue("err", e.getMessage())
              .log("Shadow mode: skipped an invalid silence");
        }
      }
    }
    invalid = skipped;
    return silences;
  }
}
