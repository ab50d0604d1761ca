package tocsin.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import tocsin.durable.PendingWrites;
import tocsin.durable.RecordLog;
import tocsin.server.files.RestoreMarker;
import tocsin.server.member.environment.MapLogs;
import tocsin.testkit.SimLoop;

/// A simulated disk. A crash loses a suffix of the unsynced records, and writes sometimes fail.
final class SimDisk implements MapLogs {
  private final SimLoop loop;
  private final RandomGenerator random;
  private final Map<String, List<byte[]>> safe = new HashMap<>();
  private final List<Log> open = new ArrayList<>();
  private final Set<String> touched = new TreeSet<>();
  private final PendingWrites pending;
  private CompletableFuture<Void> responsive = CompletableFuture.completedFuture(null);
  private double refusals;
  private boolean full;
  private boolean corrupt;
  private long diedAt;
  private Optional<Path> marked = Optional.empty();

  SimDisk(SimLoop loop, RandomGenerator random) {
    this.loop = loop;
    this.random = random;
    this.pending = new PendingWrites(loop::monotonicNanos);
  }

  void refuse(double share) {
    refusals = share;
  }

  /// Makes all writes fail, or succeed again.
  void full(boolean now) {
    full = now;
  }

  /// Makes all writes block without an error, or complete again.
  void stalled(boolean now) {
    responsive.complete(null);
    if (now) {
      responsive = new CompletableFuture<>();
    }
  }

  @Override
  public Optional<String> error() {
    return full ? Optional.of("no space left") : pending.error();
  }

  /// Gives the faults of this disk to a process's WAL, whose files are real.
  PendingWrites walWrites(SimThreads threads) {
    return new PendingWrites(threads::monotonicNanos) {
      @Override
      public Write begin() throws IOException {
        Write write = super.begin();
        while (!responsive.isDone()) {
          threads.await(responsive, Duration.ofHours(1));
        }
        if (full) {
          write.close();
          throw new IOException("no space left");
        }
        return write;
      }
    };
  }

  /// Loses the records of a map, as a start finds out.
  void corrupt(String map) {
    safe.remove(map);
    corrupt = true;
  }

  @Override
  public boolean hasLostRecords() {
    return corrupt;
  }

  @Override
  public long lastAlive() {
    return diedAt;
  }

  @Override
  public RecordLog open(String map) {
    var log = new Log(map, safe.computeIfAbsent(map, _ -> new ArrayList<>()));
    open.add(log);
    return log;
  }

  /// The maps that were written since the last call.
  Set<String> touched() {
    var maps = new TreeSet<>(touched);
    touched.clear();
    return maps;
  }

  /// Fills an empty disk with the maps of a backup, and reads the marks of its directory.
  void load(Map<String, Iterable<byte[]>> backup, Path directory) throws IOException {
    backup.forEach(
        (map, records) -> records.forEach(safe.computeIfAbsent(map, _ -> new ArrayList<>())::add));
    diedAt = RestoreMarker.lastAlive(directory);
    marked = Optional.of(directory);
  }

  @Override
  public Optional<Instant> restoredFrom() {
    try {
      return marked.isEmpty() ? Optional.empty() : RestoreMarker.read(marked.get());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Keeps a random prefix of the unsynced records.
  void crash() {
    diedAt = loop.now().toEpochMilli();
    open.forEach(Log::crash);
    open.clear();
  }

  private sealed interface Job {}

  private record Append(byte[] record, RecordLog.Completion completion) implements Job {}

  private record Barrier(RecordLog.Completion completion) implements Job {}

  private record Replace(List<byte[]> records) implements Job {}

  private final class Log implements RecordLog {
    private final String map;
    private final List<byte[]> records;
    private final ArrayDeque<Job> jobs = new ArrayDeque<>();
    private boolean busy;
    private boolean dead;
    private int sinceCompaction;

    private Log(String map, List<byte[]> records) {
      this.map = map;
      this.records = records;
    }

    @Override
    public void recover(Consumer<byte[]> each) {
      List.copyOf(records).forEach(each);
    }

    @Override
    public void append(byte[] record, Completion completion) {
      touched.add(map);
      submit(new Append(record, completion), completion);
    }

    @Override
    public void barrier(Completion completion) {
      submit(new Barrier(completion), completion);
    }

    private void submit(Job job, Completion completion) {
      pending
          .error()
          .ifPresentOrElse(
              hung -> completion.done(new IOException(hung)),
              () -> {
                jobs.add(job);
                start();
              });
    }

    private void start() {
      if (!busy && !dead) {
        busy = true;
        loop.after(Duration.ofNanos(1 + random.nextLong(8_000_000)), this::flush);
      }
    }

    private void flush() {
      if (!responsive.isDone()) {
        PendingWrites.Write write = pending.track();
        var _ = responsive.thenRun(write::close).thenRunAsync(this::flush, loop);
        return;
      }
      busy = false;
      if (dead) {
        return;
      }
      var done = new ArrayList<Runnable>();
      while (!jobs.isEmpty()) {
        switch (jobs.remove()) {
          case Append(var record, var completion) -> {
            if (full || random.nextDouble() < refusals) {
              done.add(() -> completion.done(new IOException("no space left")));
            } else {
              records.add(record);
              sinceCompaction++;
              done.add(() -> completion.done(null));
            }
          }
          case Barrier(var completion) -> done.add(() -> completion.done(null));
          case Replace(var snapshot) -> {
            records.clear();
            records.addAll(snapshot);
            sinceCompaction = 0;
          }
        }
      }
      done.forEach(Runnable::run);
    }

    private void crash() {
      dead = true;
      int kept = jobs.isEmpty() ? 0 : random.nextInt(jobs.size() + 1);
      for (int i = 0; i < kept; i++) {
        switch (jobs.remove()) {
          case Append(var record, var _) -> records.add(record);
          case Barrier _ -> {}
          case Replace(var snapshot) -> {
            records.clear();
            records.addAll(snapshot);
          }
        }
      }
    }

    @Override
    public boolean isWorthCompacting() {
      return sinceCompaction > Math.max(40, records.size() / 2);
    }

    @Override
    public void compact(Iterable<byte[]> snapshot) {
      sinceCompaction = 0;
      var records = new ArrayList<byte[]>();
      snapshot.forEach(records::add);
      jobs.add(new Replace(records));
      start();
    }

    @Override
    public Optional<String> trouble() {
      return error();
    }
  }
}
