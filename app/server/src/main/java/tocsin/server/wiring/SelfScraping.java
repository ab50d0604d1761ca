package tocsin.server.wiring;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.loop.EventLoop;
import tocsin.rules.SampleSink;
import tocsin.server.metrics.SelfScrape;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Executor;

/// Stores this member's own metrics as samples. Confined to the store's loop.
public final class SelfScraping {
    private static final Logger LOG = LoggerFactory.getLogger(SelfScraping.class);

    private final EventLoop loop;
    private final Executor io;
    private final SampleSink sink;
    private final SelfScrape metrics;
    private Duration interval = Duration.ZERO;
    private EventLoop.@Nullable Timer next;

    SelfScraping(EventLoop loop, Executor io, SampleSink sink, SelfScrape metrics) {
        this.loop = loop;
        this.io = io;
        this.sink = sink;
        this.metrics = metrics;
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
        io.execute(() -> {
            try {
                sink.append(metrics.at(now));
            } catch (UncheckedIOException e) {
                LOG.atError().addKeyValue("err", e).log("Storing the self-scrape failed");
            }
        });
    }
}
