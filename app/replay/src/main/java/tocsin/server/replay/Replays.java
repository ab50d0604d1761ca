package tocsin.server.replay;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Scope;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;

/// Runs requested replays one at a time on their own thread, and keeps the latest results.
///
/// Waiting and finished replays are charged to the caches of the memory budget. Together they may
/// take half of them, and the oldest results make room.
public final class Replays implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replays.class);
  private static final int MAX_WAITING = 4;
  private static final int MAX_WAITING_PER_SCOPE = 2;
  private static final int MAX_KEPT = 16;
  private static final String MEMORY_OWNER = "replays";

  private final ReentrantLock lock = new ReentrantLock();
  private final LinkedHashMap<String, Job> jobs = new LinkedHashMap<>();
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("replay").daemon().factory());

  /// A requested replay.
  ///
  /// @param rules the submitted text, kept for further editing
  /// @param routing the same for alertmanager.yml, without its secrets, because viewers can read it
  /// @param parsedBytes the memory of what was parsed from the texts
  /// @param scope what it reads; empty for everything
  /// @param changed the names of the files or groups that were submitted
  /// @param fitsForm whether `rules` and `routing` are the whole change, so that it can be edited
  public record ReplayRequest(
      Input input,
      Change after,
      Optional<Baseline> baseline,
      Optional<Rules> rules,
      Optional<String> routing,
      long parsedBytes,
      Optional<Scope> scope,
      List<String> changed,
      boolean fitsForm) {

    private boolean isWithin(Optional<Scope> reader) {
      return reader.isEmpty() || scope.filter(reader.get()::includes).isPresent();
    }

    /// What the form needs to repeat the replay.
    private ReplayRequest withoutParsed() {
      return new ReplayRequest(
          input,
          new Change(List.of(), after.settings(), Optional.empty()),
          Optional.empty(),
          rules,
          routing,
          0,
          scope,
          changed,
          fitsForm);
    }

    private long bytes() {
      return parsedBytes
          + 2L * rules.map(each -> each.text().length()).orElse(0)
          + 2L * routing.map(String::length).orElse(0);
    }

    private MemoryPool memory() {
      return input.limits().plans();
    }
  }

  /// The text of a rule file.
  ///
  /// @param file the loaded file that it replaces; empty to replace all
  public record Rules(Optional<String> file, String text) {}

  /// A queued, running or finished replay.
  public static final class Job {
    private final String id;

    private final AtomicBoolean cancelled = new AtomicBoolean();
    private volatile ReplayRequest asked;
    private volatile double progress;
    private volatile State state = new State.Waiting();

    /// Guarded by the lock of the queue.
    private long charged;

    private Job(String id, ReplayRequest asked) {
      this.id = id;
      this.asked = asked;
    }

    public String id() {
      return id;
    }

    public ReplayRequest asked() {
      return asked;
    }

    /// The completed fraction.
    public double progress() {
      return progress;
    }

    public State state() {
      return state;
    }

    private boolean hasEnded() {
      return state instanceof State.Done || state instanceof State.Failed;
    }

    private void charge(long bytes) {
      asked.memory().add(MEMORY_OWNER, bytes - charged);
      charged = bytes;
    }

    /// Stops the replay at its next step.
    public void cancel() {
      cancelled.set(true);
    }
  }

  /// The state of a job.
  public sealed interface State {
    /// Queued behind other replays.
    record Waiting() implements State {}

    /// In progress.
    record Running() implements State {}

    /// Finished with a report.
    record Done(ReplayReport report) implements State {}

    /// Cancelled or failed.
    record Failed(String why) implements State {}
  }

  /// Queues a replay; empty if the queue is full.
  public Optional<Job> begin(ReplayRequest wanted) {
    Job job;
    lock.lock();
    try {
      long waiting =
          jobs.values().stream().filter(each -> each.state() instanceof State.Waiting).count();
      long unfinished =
          jobs.values().stream()
              .filter(each -> !each.hasEnded())
              .mapToLong(each -> each.charged)
              .sum();
      long ofScope =
          jobs.values().stream()
              .filter(each ->
                  each.state() instanceof State.Waiting
                      && wanted.scope().isPresent()
                      && each.asked.scope().equals(wanted.scope()))
              .count();
      if (waiting >= MAX_WAITING
          || ofScope >= MAX_WAITING_PER_SCOPE
          || (unfinished > 0 && unfinished + wanted.bytes() > limit(wanted))) {
        return Optional.empty();
      }
      job = new Job(UUID.randomUUID().toString(), wanted);
      jobs.put(job.id(), job);
      job.charge(wanted.bytes());
      makeRoomFor(job);
    } finally {
      lock.unlock();
    }
    try {
      worker.execute(() -> finish(job, run(job, wanted)));
    } catch (RejectedExecutionException e) {
      return Optional.empty();
    }
    return Optional.of(job);
  }

  private static long limit(ReplayRequest request) {
    return request.memory().limit() / 2;
  }

  private void makeRoomFor(Job newest) {
    long excess = jobs.values().stream().mapToLong(job -> job.charged).sum() - limit(newest.asked);
    for (var oldest = jobs.values().iterator();
        (jobs.size() > MAX_KEPT || excess > 0) && oldest.hasNext(); ) {
      Job job = oldest.next();
      if (job.hasEnded()) {
        excess -= job.charged;
        job.charge(0);
        oldest.remove();
      }
    }
  }

  private void finish(Job job, State end) {
    lock.lock();
    try {
      job.asked = job.asked.withoutParsed();
      job.charge(
          job.asked.bytes() + (end instanceof State.Done(ReplayReport report) ? report.size() : 0));
      makeRoomFor(job);
      job.state = end;
    } finally {
      lock.unlock();
    }
  }

  /// Finds a job by its ID, if it is within the scope of a reader.
  public Optional<Job> find(String id, Optional<Scope> reader) {
    lock.lock();
    try {
      return Optional.ofNullable(jobs.get(id)).filter(job -> job.asked.isWithin(reader));
    } finally {
      lock.unlock();
    }
  }

  /// The jobs within a reader's scope, oldest first.
  public List<Job> all(Optional<Scope> reader) {
    lock.lock();
    try {
      return jobs.values().stream().filter(job -> job.asked.isWithin(reader)).toList();
    } finally {
      lock.unlock();
    }
  }

  private State run(Job job, ReplayRequest wanted) {
    job.state = new State.Running();
    try {
      return new State.Done(
          Baseline.report(
              wanted.input(),
              wanted.baseline(),
              wanted.after(),
              done -> {
                job.progress = done;
                if (job.cancelled.get() || Thread.currentThread().isInterrupted()) {
                  throw new InterruptedException();
                }
              }));
    } catch (InterruptedException e) {
      return new State.Failed("cancelled");
    } catch (MemoryLimitException e) {
      return new State.Failed("choose fewer rules or a shorter range; " + e.getMessage());
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.atError().addKeyValue("id", job.id()).log("A replay failed", e);
      return new State.Failed(String.valueOf(e.getMessage()));
    }
  }

  /// Cancels all replays.
  @Override
  public void close() {
    worker.shutdownNow();
  }
}
