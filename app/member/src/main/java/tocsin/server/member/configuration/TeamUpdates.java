package tocsin.server.member.configuration;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.server.member.environment.Environment;

/// Applies the changes of teams in the background, and a burst of them together.
public final class TeamUpdates {
  private static final Logger LOG = LoggerFactory.getLogger(TeamUpdates.class);

  /// Each update visits all rules on all members, so it waits for a pause of this length.
  private static final Duration QUIET = Duration.ofMillis(250);

  /// A change waits for at most this many such periods while others keep arriving.
  private static final int MAX_PERIODS = 12;

  private final Executor executor;
  private final Environment environment;

  /// The changes since the last update began.
  private final AtomicLong changes = new AtomicLong();

  private final Runnable apply;

  /// @param apply may be called again before it has returned
  public TeamUpdates(Executor executor, Environment environment, Runnable apply) {
    this.executor = executor;
    this.environment = environment;
    this.apply = apply;
  }

  /// Reports a change. Does not block.
  public void schedule() {
    if (changes.getAndIncrement() == 0) {
      executor.execute(this::run);
    }
  }

  private void run() {
    try {
      long seen = 0;
      for (int period = 0; period < MAX_PERIODS && seen != changes.get(); period++) {
        seen = changes.get();
        environment.sleep(QUIET);
      }
      changes.set(0);
      apply.run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("Applying the configuration of teams failed");
    }
  }
}
