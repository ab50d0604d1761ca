package tocsin.server.member.samples;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.history.Event;
import tocsin.history.RejectionRecorder;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Quoting;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.reason.Reason;
import tocsin.storage.ha.HaSettings;
import tocsin.storage.ingest.RejectionListener;

/// Records in the history the samples that ingestion does not store. Thread-safe.
///
/// The standby of an HA pair mostly sends what the elected replica sends too, so only its series
/// that the store lacks are recorded. A budget keeps those lookups cheap.
final class SampleRejections implements RejectionListener {
  private static final Logger LOG = LoggerFactory.getLogger(SampleRejections.class);
  private static final int LOOKUPS_PER_PERIOD = 1_000;
  private static final long PERIOD_MILLIS = 10_000;
  private static final long LOOKBACK_MILLIS = Duration.ofMinutes(5).toMillis();

  private final SeriesSource store;
  private final HaSettings pairs;
  private final AtomicLong period = new AtomicLong();
  private final AtomicInteger lookups = new AtomicInteger();
  private volatile Consumer<Event> history = _ -> {};
  private final InstantSource clock;
  private final RejectionRecorder recorder;

  SampleRejections(SeriesSource store, HaSettings pairs, InstantSource clock) {
    this.clock = clock;
    this.recorder =
        new RejectionRecorder(event -> history.accept(event), clock::instant, Labels.METRIC_NAME);
    this.store = store;
    this.pairs = pairs;
  }

  /// Connects the history, which opens after ingestion.
  void recordIn(Consumer<Event> events) {
    history = events;
  }

  @Override
  public void rejected(Reason reason, Labels series, String message) {
    recorder.add(reason, series, message);
  }

  @Override
  public void rejectedMetric(Reason reason, String metric, String message) {
    recorder.addByName(reason, metric, message);
  }

  @Override
  public void droppedFromStandby(Supplier<Labels> series) {
    long now = clock.millis();
    if (period.get() != now / PERIOD_MILLIS) {
      period.set(now / PERIOD_MILLIS);
      lookups.set(0);
    }
    if (lookups.get() >= LOOKUPS_PER_PERIOD) {
      return;
    }
    lookups.incrementAndGet();
    Labels sent = series.get();
    Labels stored = pairs.stored(sent);
    String replicaLabel = pairs.replicaLabelOf(sent);
    if (!isStored(stored, now)) {
      recorder.add(
          Reason.HA_STANDBY,
          stored,
          "%s came from %s=%s, which is the standby of its HA pair, and not from the elected replica"
              .formatted(stored, replicaLabel, Quoting.quote(sent.get(replicaLabel))));
    }
  }

  private boolean isStored(Labels series, long now) {
    var matchers = new ArrayList<Matcher>();
    series.forEachLabel((name, value) -> matchers.add(Matcher.equal(name, value)));
    long from = now - LOOKBACK_MILLIS;
    try (SeriesSource.Selector selector = store.prepare(matchers)) {
      return selector.select(from, now).series().stream().anyMatch(each -> each.mayHold(from, now));
    } catch (SourceException e) {
      LOG.atDebug().addKeyValue("err", e).log("Looking up a standby's series failed");
      return true;
    }
  }
}
