package tocsin.server.reload;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import tocsin.server.member.Member;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.health.MemberVariables;

/// Has the files parsed again when the variables that differ between members change. Thread-safe.
public final class ClusterVariables {
  private final ConfigReader reader;
  private final MemberVariables variables;
  private final CountDownLatch followed = new CountDownLatch(1);
  private volatile Runnable reparse = () -> {};

  /// Announces the variables of the configuration in force.
  public ClusterVariables(ConfigReader reader, Member member, Environment environment) {
    this.reader = reader;
    this.variables =
        new MemberVariables(
            member.mesh(),
            member.health(),
            member.pipeline().loop(),
            environment,
            reader.variables(),
            this::changed);
  }

  private void changed(Set<String> differing) {
    reader.leaveAsText(differing);
    Thread.startVirtualThread(reparse);
  }

  /// Sets the task that applies a change, once the member has started with its first files.
  public void onChange(Runnable task) {
    reparse = task;
    followed.countDown();
  }

  /// Announces the variables of a new configuration.
  void loaded() {
    variables.use(reader.variables());
  }

  /// Blocks until new variables have been compared or the time is over, and applies the result.
  public void awaitCompared(Duration limit) throws InterruptedException {
    variables.awaitCompared(limit);
    followed.await();
    reparse.run();
  }
}
