package tocsin.server.replay;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.memory.MemoryLimitException;
import tocsin.server.replay.ReplayReport.Run;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/// Runs requested replays one at a time on their own thread, and keeps the latest results.
public final class Replays implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Replays.class);
    private static final int MAX_WAITING = 4;
    private static final int MAX_KEPT = 16;

    private final ReentrantLock lock = new ReentrantLock();
    private final LinkedHashMap<String, Job> jobs = new LinkedHashMap<>();
    private final ExecutorService worker =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("replay").daemon().factory());
    private long asked;

    /// A requested replay.
    ///
    /// @param rules the submitted text, kept for further editing
    /// @param routing the same for alertmanager.yml
    public record ReplayRequest(
            Input input,
            Change after,
            Optional<Change> before,
            Optional<Rules> rules,
            Optional<String> routing) {}

    /// The text of a rule file.
    ///
    /// @param file the loaded file that it replaces; empty to replace all
    public record Rules(Optional<String> file, String text) {}

    /// A queued, running or finished replay.
    public static final class Job {
        private final String id;
        private final ReplayRequest asked;
        private final AtomicBoolean cancelled = new AtomicBoolean();
        private volatile double progress;
        private volatile State state = new State.Waiting();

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
                    jobs.values().stream()
                            .filter(each -> each.state() instanceof State.Waiting)
                            .count();
            if (waiting >= MAX_WAITING) {
                return Optional.empty();
            }
            job = new Job("r" + ++asked, wanted);
            jobs.put(job.id(), job);
            for (var oldest = jobs.values().iterator();
                    jobs.size() > MAX_KEPT && oldest.hasNext(); ) {
                State state = oldest.next().state();
                if (state instanceof State.Done || state instanceof State.Failed) {
                    oldest.remove();
                }
            }
        } finally {
            lock.unlock();
        }
        try {
            worker.execute(() -> run(job, wanted));
        } catch (RejectedExecutionException e) {
            return Optional.empty();
        }
        return Optional.of(job);
    }

    /// Finds a job by its ID.
    public Optional<Job> find(String id) {
        lock.lock();
        try {
            return Optional.ofNullable(jobs.get(id));
        } finally {
            lock.unlock();
        }
    }

    /// All jobs, oldest first.
    public Map<String, Job> all() {
        lock.lock();
        try {
            return new LinkedHashMap<>(jobs);
        } finally {
            lock.unlock();
        }
    }

    private void run(Job job, ReplayRequest wanted) {
        job.state = new State.Running();
        double share = wanted.before().isPresent() ? 0.5 : 1;
        try {
            Optional<Run> before = Optional.empty();
            if (wanted.before().isPresent()) {
                before = Optional.of(run(job, wanted.input(), wanted.before().get(), 0, share));
            }
            Run after = run(job, wanted.input(), wanted.after(), 1 - share, share);
            job.state =
                    new State.Done(
                            new ReplayReport(
                                    wanted.input().from(),
                                    wanted.input().to(),
                                    wanted.input().night(),
                                    after,
                                    before));
        } catch (InterruptedException e) {
            job.state = new State.Failed("cancelled");
        } catch (MemoryLimitException e) {
            job.state = new State.Failed("choose a shorter range; " + e.getMessage());
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.atError().addKeyValue("id", job.id()).log("A replay failed", e);
            job.state = new State.Failed(String.valueOf(e.getMessage()));
        }
    }

    private static Run run(Job job, Input input, Change change, double base, double share)
            throws InterruptedException {
        return ReplayRun.run(
                input,
                change,
                done -> {
                    job.progress = base + share * done;
                    if (job.cancelled.get() || Thread.currentThread().isInterrupted()) {
                        throw new InterruptedException();
                    }
                });
    }

    /// Cancels all replays.
    @Override
    public void close() {
        worker.shutdownNow();
    }
}
