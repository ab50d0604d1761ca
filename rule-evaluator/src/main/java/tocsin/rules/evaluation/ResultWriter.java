package tocsin.rules.evaluation;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.PendingWrites;
import tocsin.loop.EventLoop;
import tocsin.rules.SampleSink;
import tocsin.rules.SampleSink.Receipt;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;

/// Writes the results of one evaluation of a group, several rules' at a time.
///
/// A write ends when the storage has answered, so that later rules and groups read it, and a
/// rejection shows on its rule. That wait is at most `input_wait`, and half of the interval for all
/// writes together. After a timeout, this evaluation waits no more. Confined to the rules loop.
final class ResultWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ResultWriter.class);

  /// Raising either keeps results in memory for longer; lowering it sends more requests.
  private static final int MAX_SAMPLES = 2_000;

  private static final Duration MAX_DELAY = Duration.ofSeconds(1);

  private final RuleGroup group;
  private final RuleContext context;
  private final List<Write> collected = new ArrayList<>();

  /// The appends that have neither returned nor timed out, oldest first.
  private final List<Append> appending = new ArrayList<>();

  private int samples;
  private EventLoop.@Nullable Timer delay;
  private Duration remainingWait;

  /// @param then runs in a later task of the loop
  record Write(Rule rule, List<Sample> samples, Consumer<Receipt> then) {}

  private record Append(List<Write> writes, long begunNanos) {}

  ResultWriter(RuleGroup group, RuleContext context) {
    this.group = group;
    this.context = context;
    this.remainingWait = Duration.ofMillis(group.interval().toMillis() / 2);
  }

  /// Only the results for a shared storage wait for others.
  void add(Write write) {
    collected.add(write);
    samples += write.samples().size();
    if (!group.isShared() || samples >= MAX_SAMPLES) {
      flush();
    } else if (delay == null) {
      delay = context.loop().after(MAX_DELAY, this::flush);
    }
  }

  void flush() {
    if (collected.isEmpty()) {
      return;
    }
    if (delay != null) {
      delay.cancel();
      delay = null;
    }
    List<Write> writes = List.copyOf(collected);
    collected.clear();
    samples = 0;
    List<List<Sample>> results = writes.stream().map(Write::samples).toList();
    var append = new Append(writes, context.loop().monotonicNanos());
    appending.add(append);
    // A disk that hangs must not keep the group from its next evaluations.
    EventLoop.Timer timeout =
        context
            .loop()
            .after(
                PendingWrites.HUNG_AFTER,
                () -> appended(append, refused(results, "the write has hung")));
    context
        .tasks()
        .run(
            writes.getFirst().rule().origin().series().isPresent(),
            () -> {
              List<Receipt> receipts = append(results);
              return () -> {
                timeout.cancel();
                appended(append, receipts);
              };
            });
  }

  /// A result that comes after the timeout is ignored.
  private void appended(Append append, List<Receipt> receipts) {
    if (appending.remove(append)) {
      await(append.writes(), receipts);
    }
  }

  /// Whether an append has been waiting for the disk for a whole interval.
  boolean isStuck() {
    return !appending.isEmpty()
        && context.loop().monotonicNanos() - appending.getFirst().begunNanos()
            >= group.interval().toNanos();
  }

  private List<Receipt> append(List<List<Sample>> results) {
    try {
      return context.sinkOf(group.spec(), group.isShadow()).appendEach(results);
    } catch (UncheckedIOException e) {
      // Each rule reports the refusal, and a failing disk needs no stack trace.
      return refused(results, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      LOG.atError()
          .addKeyValue("group", group.key())
          .setCause(e)
          .log("Writing rule results failed");
      return refused(results, e.toString());
    }
  }

  private static List<Receipt> refused(List<List<Sample>> results, String cause) {
    return results.stream()
        .map(each -> new Refused(each.getFirst(), SampleSink.Reason.LIMIT, cause))
        .map(refused -> Receipt.of(List.of(refused)))
        .toList();
  }

  private void await(List<Write> writes, List<Receipt> receipts) {
    CompletableFuture<Void> settled =
        CompletableFuture.allOf(
            receipts.stream().map(Receipt::settled).toArray(CompletableFuture[]::new));
    if (settled.isDone()
        || !remainingWait.isPositive()
        || writes.stream().anyMatch(ResultWriter::isBehindFailure)) {
      finish(writes, receipts);
      return;
    }
    EventLoop loop = context.loop();
    long start = loop.monotonicNanos();
    EventLoop.Timer timeout =
        loop.after(
            Collections.min(List.of(remainingWait, context.settings().operation().inputWait())),
            () -> {
              remainingWait = Duration.ZERO;
              settled.complete(null);
            });
    var _ =
        settled.thenRun(() ->
            loop.executeUnbounded(() -> {
              timeout.cancel();
              remainingWait = remainingWait.minusNanos(loop.monotonicNanos() - start);
              finish(writes, receipts);
            }));
  }

  /// Whether the rule's previous results are still being retried.
  private static boolean isBehindFailure(Write write) {
    Receipt previous = write.rule().state().lastWrite();
    return !previous.settled().isDone() && previous.problem().get().isPresent();
  }

  private static void finish(List<Write> writes, List<Receipt> receipts) {
    for (int i = 0; i < writes.size(); i++) {
      writes.get(i).then().accept(receipts.get(i));
    }
  }
}
