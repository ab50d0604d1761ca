package tocsin.server.metrics;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;
import tocsin.rules.SampleSink;
import tocsin.server.member.samples.StorePart;

/// Stores this member's own metrics as samples. Confined to the store's loop.
public final class SelfScraping {
  private static final Logger LOG = LoggerFactory.getLogger(SelfScraping.class);

  private final EventLoop loop;
  private final Executor io;
  private final SampleSink sink;
  private @Nullable SelfScrape metrics;
  private Duration interval = Duration.ZERO;
  private EventLoop.@Nullable Timer next;

  public SelfScraping(StorePart store) {
    loop = store.loop();
    io = store.io();
    sink = store.store().ownMetrics(loop::now);
  }

  /// Starts, once the address that labels the metrics is known.
  public void start(SelfScrape labelled, Duration first) {
    loop.execute(() -> metrics = labelled);
    every(first);
  }

  /// Sets the interval. Zero turns it off.
  public void every(Duration wanted) {
    loop.execute(() -> {
      if (wanted.equals(interval)) {
        return;
      }
      interval = wanted;
      if (next != null) {
        next.cancel();
        next = null;
      }
      if (wanted.isPositive()) {
        next = loop.after(wanted, this::scrape);
      }
    });
  }

  private void scrape() {
    next = loop.after(interval, this::scrape);
    long now = loop.now().toEpochMilli();
    SelfScrape source = Objects.requireNonNull(metrics);
    io.execute(() -> {
      try {
        sink.append(source.at(now));
      } catch (UncheckedIOException e) {
        LOG.atError().addKeyValue("err", e).log("Storing the self-scrape failed");
      }
    });
  }
}
