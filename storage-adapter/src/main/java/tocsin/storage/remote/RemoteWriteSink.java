package tocsin.storage.remote;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.DurableLog;
import tocsin.durable.RecordLog;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.rules.SampleSink;
import tocsin.storage.remote.WriteQueue.Epoch;

/// Sends rule results by remote write from a durable queue. Samples are acknowledged once on disk,
/// and retried in series order until the target accepts or permanently rejects them. A crash can
/// send some twice, which is harmless.
///
/// The queue is confined to its loop. `append` blocks, so it must not be called on that loop.
public final class RemoteWriteSink implements SampleSink, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteWriteSink.class);
  private static final Duration DESCRIBE = Duration.ofMinutes(1);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_METADATA = 2_000;

  private final RemoteWriteMetrics allMetrics;
  private final RecordLog log;
  private final EventLoop loop;
  private final Executor io;

  /// The target, which a reload may change while samples are queued.
  private volatile RemoteWriteSettings settings;

  private volatile Transport transport;
  private volatile RemoteWriteMetrics.OfTarget metrics;

  /// The queue's message numbers, for other threads.
  private volatile long nextMessage;

  private volatile long oldestMessage;

  private final WriteQueue queue;
  private final Receipts receipts = new Receipts();
  private Sharding sharding;
  private final Set<String> described = new LinkedHashSet<>();
  private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private Collection<RemoteWriteSink> sharers = List.of(this);
  private boolean closed;
  private long nextWarningNanos;
  private boolean warned;

  /// Samples of one shard, as a message.
  private record Part(int shard, List<Sample> samples, byte[] message) {
    long newest() {
      return samples.stream().mapToLong(Sample::timestampMillis).max().orElse(0);
    }
  }

  private RemoteWriteSink(
      RemoteWriteSettings settings,
      RecordLog log,
      EventLoop loop,
      Executor io,
      Transport transport,
      RemoteWriteMetrics metrics) {
    this.settings = settings;
    this.log = log;
    this.loop = loop;
    this.io = io;
    this.transport = transport;
    this.allMetrics = metrics;
    this.metrics = metrics.of(settings);
    this.nextWarningNanos = loop.monotonicNanos();
    this.queue = new WriteQueue(settings.minShards());
    this.sharding = new Sharding(settings.minShards(), settings.maxShards());
  }

  /// Checks, without changing it, that the queue in `folder` has no record of a newer format.
  ///
  /// @throws tocsin.durable.NewerFormatException if it has one
  public static void checkFormat(Path folder) throws IOException {
    DurableLog.checkFormat(folder, Queued::checkFormat);
  }

  /// Recovers the queue from the log and starts sending.
  public static RemoteWriteSink start(
      RemoteWriteSettings settings,
      RecordLog log,
      EventLoop loop,
      Executor io,
      Transport transport,
      RemoteWriteMetrics metrics) {
    var sink = new RemoteWriteSink(settings, log, loop, io, transport, metrics);
    log.recover(sink.queue::recover);
    sink.queue.recovered();
    sink.metrics.shards().set(settings.minShards());
    sink.metrics.desired().set(settings.minShards());
    loop.execute(sink::queueChanged);
    loop.execute(sink::send);
    loop.after(DESCRIBE, sink::describe);
    loop.after(Sharding.UPDATE, sink::reshard);
    return sink;
  }

  /// Changes the target, also for queued samples.
  public void use(RemoteWriteSettings other, Transport by) {
    loop.execute(() -> {
      settings = other;
      transport = by;
      metrics = allMetrics.of(other);
      sharding = new Sharding(other.minShards(), other.maxShards());
    });
  }

  /// Makes the queues of a storage's tenants share one capacity. Each may use what the others leave
  /// free, and always an equal share, so together they hold at most twice the capacity.
  ///
  /// @param all a thread-safe view of the queues, including this one; they must have the same loop
  public void shareCapacity(Collection<RemoteWriteSink> all) {
    loop.execute(() -> sharers = all);
  }

  private long capacity() {
    long others = sharers.stream().mapToLong(each -> each.queue.pending()).sum() - queue.pending();
    return Math.max(settings.maxPending() - others, settings.maxPending() / sharers.size());
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public BooleanSupplier whenSent() {
    long end = nextMessage;
    return () -> oldestMessage >= end;
  }

  @Override
  public Optional<String> check() {
    return RemoteWriteResult.check(transport, settings);
  }

  @Override
  public List<Refused> append(List<Sample> samples) {
    return appendEach(List.of(samples)).getFirst().refused();
  }

  @Override
  public List<Receipt> appendEach(List<List<Sample>> results) {
    return offer(results).join();
  }

  /// Completes when all samples are logged or refused. May be called from any thread.
  CompletableFuture<List<Receipt>> offer(List<List<Sample>> results) {
    var answer = new CompletableFuture<List<Receipt>>();
    loop.execute(() -> encode(results, queue.current(), answer));
    return answer;
  }

  /// Encoding is slow, so it runs off the loop.
  private void encode(
      List<List<Sample>> results, Epoch epoch, CompletableFuture<List<Receipt>> answer) {
    io.execute(() -> {
      try {
        List<List<Part>> parts =
            results.stream().map(samples -> parts(samples, epoch.shards())).toList();
        loop.execute(() -> enqueue(results, epoch, parts, answer));
      } catch (RuntimeException e) {
        answer.completeExceptionally(e);
      }
    });
  }

  /// Logs all messages with one write, so that they are also sent together.
  private void enqueue(
      List<List<Sample>> results,
      Epoch epoch,
      List<List<Part>> parts,
      CompletableFuture<List<Receipt>> answer) {
    if (!epoch.equals(queue.current())) {
      encode(results, queue.current(), answer);
      return;
    }
    results.forEach(this::note);
    var messages = new ArrayList<Queued>();
    var issued = new ArrayList<Receipt>();
    parts.forEach(ofResult -> issued.add(admit(epoch, ofResult, messages)));
    if (messages.isEmpty()) {
      answer.complete(issued);
      return;
    }
    queueChanged();
    log.append(
        messages.stream().map(Queued::toRecord).toList(),
        failure ->
            loop.execute(() -> {
              logged(epoch, messages, failure);
              answer.complete(failure == null ? issued : notLogged(results, failure));
            }));
  }

  private static List<Receipt> notLogged(List<List<Sample>> results, Exception failure) {
    String problem = "writing the remote-write queue failed: " + failure;
    return results.stream().map(samples -> Receipt.of(refusals(samples, problem))).toList();
  }

  private static List<Refused> refusals(List<Sample> samples, String problem) {
    return samples.stream().map(each -> new Refused(each, Reason.LIMIT, problem)).toList();
  }

  /// The samples of a series are in one shard, and stay in order there.
  private List<Part> parts(List<Sample> samples, int shards) {
    List<List<Sample>> byShard = new ArrayList<>();
    for (int i = 0; i < shards; i++) {
      byShard.add(shards == 1 ? samples : new ArrayList<>());
    }
    if (shards > 1) {
      for (Sample each : samples) {
        int mixed = each.labels().hashCode() * 0x9E3779B9;
        byShard.get(Math.floorMod(mixed ^ mixed >>> 16, shards)).add(each);
      }
    }
    var parts = new ArrayList<Part>();
    for (int shard = 0; shard < shards; shard++) {
      List<Sample> own = byShard.get(shard);
      for (int from = 0; from < own.size(); from += settings.samplesPerMessage()) {
        int to = Math.min(own.size(), from + settings.samplesPerMessage());
        List<Sample> some = own.subList(from, to);
        parts.add(new Part(shard, some, WriteMessage.of(some, settings.external().get())));
      }
    }
    return parts;
  }

  /// Adds the parts of one result to `messages`, as far as the queue has room.
  private Receipt admit(Epoch epoch, List<Part> parts, List<Queued> messages) {
    int first = messages.size();
    var refused = new ArrayList<Refused>();
    for (Part part : parts) {
      int samples = part.samples().size();
      if (closed || queue.pending() + samples > capacity()) {
        metrics.dropped().inc(samples);
        String problem =
            closed
                ? "remote write is closed"
                : queue.pending() + " samples wait to be sent, at most " + capacity();
        refused.addAll(refusals(part.samples(), problem));
      } else {
        messages.add(queue.expect(epoch, part.shard(), samples, part.newest(), part.message()));
        sharding.arrived(samples);
      }
    }
    return receipts.issue(refused, messages.subList(first, messages.size()));
  }

  private void logged(Epoch epoch, List<Queued> messages, @Nullable Exception failure) {
    if (failure == null) {
      messages.forEach(each -> queue.safe(epoch, each));
      send();
    } else {
      messages.forEach(each -> queue.lost(epoch, each));
      messages.forEach(receipts::done);
      queueChanged();
    }
  }

  private void queueChanged() {
    metrics.pending().set((double) queue.pending());
    nextMessage = queue.next();
    oldestMessage = queue.oldest();
  }

  /// Sends metric metadata periodically. Failures are not retried before the next period.
  private void describe() {
    if (closed) {
      return;
    }
    if (!described.isEmpty()) {
      byte[] message = WriteMessage.metadata(List.copyOf(described));
      io.execute(() -> {
        RemoteWriteResult delivery = RemoteWriteResult.attempt(transport, settings, message);
        LOG.atDebug().addKeyValue("outcome", delivery).log("Metadata sent");
      });
    }
    loop.after(DESCRIBE, this::describe);
  }

  private void note(List<Sample> samples) {
    for (Sample sample : samples) {
      String metric = sample.labels().get(Labels.METRIC_NAME);
      if (described.size() < MAX_METADATA && !metric.isEmpty()) {
        described.add(metric);
      }
    }
  }

  private void reshard() {
    if (closed) {
      return;
    }
    int shards = sharding.update(queue.shards(), queue.pending());
    metrics.desired().set(sharding.desired());
    if (shards != queue.shards()) {
      LOG.atInfo()
          .addKeyValue("target", settings.name())
          .addKeyValue("from", queue.shards())
          .addKeyValue("to", shards)
          .log("Resharding remote write");
      queue.reshard(shards);
      metrics.shards().set(shards);
      send();
    }
    loop.after(Sharding.UPDATE, this::reshard);
  }

  private void send() {
    if (!closed) {
      queue.ready().forEach(this::send);
    }
  }

  private void send(Lane lane) {
    Lane.Request next = lane.begin(settings.samplesPerMessage());
    long began = loop.monotonicNanos();
    io.execute(() -> {
      byte[] message = next.body();
      RemoteWriteResult delivery = RemoteWriteResult.attempt(transport, settings, message);
      loop.execute(() -> {
        Duration took = Duration.ofNanos(loop.monotonicNanos() - began);
        metrics.took().observe(took.toNanos() / 1e9);
        metrics.bytes().inc(message.length);
        delivered(lane, next, delivery, took);
      });
    });
  }

  private void delivered(
      Lane lane, Lane.Request request, RemoteWriteResult delivery, Duration took) {
    List<Queued> messages = request.messages();
    int samples = request.samples();
    receipts.answered(delivery);
    switch (delivery) {
      case RemoteWriteResult.Taken() -> {
        logRecovery();
        metrics.sent().inc(samples);
        sharding.sent(samples, took);
        long newest = messages.stream().mapToLong(Queued::newest).max().orElse(0);
        if (newest > metrics.newestSent().get() * 1000) {
          metrics.newestSent().set(newest / 1000.0);
        }
        done(lane, request);
      }
      case RemoteWriteResult.Refused refused when refused.tooLarge() && samples > 1 -> {
        lane.halve(request);
        lane.resume();
        send();
      }
      case RemoteWriteResult.Refused(String cause, _) when messages.size() > 1 -> {
        LOG.atDebug()
            .addKeyValue("err", cause)
            .log("Remote write batch rejected; retrying its messages individually");
        lane.apart(request);
        send();
      }
      case RemoteWriteResult.Refused(String cause, _) -> {
        receipts.rejected(messages.getFirst(), cause);
        metrics.failed().inc(samples);
        LOG.atError()
            .addKeyValue("target", settings.name())
            .addKeyValue("samples", samples)
            .addKeyValue("err", cause)
            .log("Remote write target rejected samples; dropping them");
        done(lane, request);
      }
      case RemoteWriteResult.Retryable failure -> {
        metrics.retried().inc(samples);
        logFailure(failure.cause());
        loop.after(
            lane.fail(request, failure),
            () -> {
              lane.resume();
              send();
            });
      }
    }
  }

  /// Every shard retries every few seconds, so warnings are spaced.
  private void logFailure(String cause) {
    boolean due = loop.monotonicNanos() - nextWarningNanos >= 0;
    if (due) {
      nextWarningNanos = loop.monotonicNanos() + WARNING_INTERVAL.toNanos();
      warned = true;
    }
    (due ? LOG.atWarn() : LOG.atDebug())
        .addKeyValue("target", settings.name())
        .addKeyValue("pending", queue.pending())
        .addKeyValue("err", cause)
        .log("Remote write failed; retrying");
  }

  private void logRecovery() {
    if (warned) {
      warned = false;
      LOG.atInfo().addKeyValue("target", settings.name()).log("Remote write succeeded again");
    }
  }

  private void done(Lane lane, Lane.Request request) {
    List<Queued> messages = lane.done(request);
    queue.done(messages);
    queueChanged();
    messages.forEach(receipts::done);
    log.append(Queued.done(messages), _ -> {});
    if (log.isWorthCompacting()) {
      log.compact(queue.all().stream().map(Queued::toRecord).toList());
    }
    signalIfDrained();
    send();
  }

  /// Waits until all appended samples are sent or rejected.
  ///
  /// @return false on timeout
  public boolean drained(Duration timeout) throws InterruptedException {
    var done = new CompletableFuture<Void>();
    loop.execute(() -> {
      waiting.add(done);
      signalIfDrained();
    });
    try {
      done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException | TimeoutException _) {
      return false;
    }
  }

  private void signalIfDrained() {
    if (queue.pending() == 0) {
      waiting.forEach(each -> each.complete(null));
      waiting.clear();
    }
  }

  /// Stops sending. Queued samples are sent after the next start.
  @Override
  public void close() {
    loop.execute(() -> closed = true);
  }
}
