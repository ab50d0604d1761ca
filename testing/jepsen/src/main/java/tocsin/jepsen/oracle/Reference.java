package tocsin.jepsen.oracle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;
import tocsin.labels.Labels;
import tocsin.net.FreePort;

/// The oracle: a real Prometheus that evaluates the rules on the complete samples.
///
/// It gets every sample that the senders send, with a fixed delay added to its timestamp. The delay
/// is longer than any backlog, so each sample is stored before the first evaluation that reads it.
final class Reference implements AutoCloseable {
  /// How long before its new timestamp a sample is written.
  private static final Duration LEAD = Duration.ofSeconds(4);

  private static final Pattern BEFORE_2_45 = Pattern.compile("version 2\\.([0-3]?\\d|4[0-4])\\.");

  private final int port = FreePort.find();
  private final Duration delay;
  private final Daemon daemon;
  private final NavigableSet<Queued> waiting =
      new ConcurrentSkipListSet<>(
          Comparator.comparingLong(Queued::due)
              .thenComparingLong(each -> each.sample().timestamp())
              .thenComparing(each -> each.sample().series()));
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;

  /// A sample, and the first evaluation time that is to read it.
  private record Queued(long due, Sample sample) {}

  /// @param delay a whole number of steps
  Reference(Path folder, Timing timing, Duration delay) throws IOException {
    this.delay = delay;
    String program = Commands.require("prometheus").toString();
    Commands.Outcome version = Commands.run(List.of(program, "--version"));
    Phases.Encoding encoding =
        BEFORE_2_45.matcher(version.output() + version.complaints()).find()
            ? Phases.Encoding.SEPARATORS
            : Phases.Encoding.LENGTHS;
    Path rules = folder.resolve("oracle-rules.yml");
    Files.writeString(rules, OracleRules.text(timing, rules, encoding));
    Path config =
        Files.writeString(folder.resolve("oracle.yml"), "rule_files: ['" + rules + "']\n");
    daemon =
        new Daemon(
            "oracle",
            folder.resolve("oracle.log"),
            List.of(
                program,
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("oracle"),
                "--query.lookback-delta=" + timing.lookback().toSeconds() + "s",
                "--web.enable-remote-write-receiver",
                "--web.listen-address=127.0.0.1:" + port));
  }

  void start() {
    daemon.start();
    Waiting.until(
        "the oracle is ready",
        Duration.ofMinutes(1),
        () -> Http.get(uri("/-/ready")).status() == 200);
    Thread.ofPlatform().daemon().start(this::feed);
  }

  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  Duration delay() {
    return delay;
  }

  /// The reasons why it did not get every sample in time.
  List<String> errors() {
    return List.copyOf(errors);
  }

  void add(List<Sample> samples, long visibleFrom) {
    for (Sample sample : samples) {
      Labels series = sample.series().without(List.of(Scraper.REPLICA_LABEL));
      waiting.add(
          new Queued(
              Math.max(sample.timestamp(), visibleFrom) + delay.toMillis(),
              new Sample(series, sample.timestamp() + delay.toMillis(), sample.value())));
    }
  }

  private void feed() {
    while (!closed) {
      long due = System.currentTimeMillis() + LEAD.toMillis();
      var batch = new ArrayList<Queued>();
      while (!waiting.isEmpty() && waiting.first().due() <= due) {
        batch.add(waiting.removeFirst());
      }
      if (!batch.isEmpty()) {
        write(batch);
      }
      Waiting.pause(Duration.ofMillis(500));
    }
  }

  private void write(List<Queued> batch) {
    try {
      Http.Answer answer =
          Http.postSamples(
              uri("/api/v1/write"),
              RemoteWrite.encode(batch.stream().map(Queued::sample).toList()));
      if (answer.status() / 100 != 2) {
        errors.add("the oracle refused samples: " + answer);
      } else if (batch.getFirst().due() < System.currentTimeMillis()) {
        errors.add("the oracle got a sample too late: " + batch.getFirst());
      }
    } catch (UncheckedIOException e) {
      errors.add("writing to the oracle failed: " + e);
    }
  }

  @Override
  public void close() {
    closed = true;
    daemon.close();
  }
}
