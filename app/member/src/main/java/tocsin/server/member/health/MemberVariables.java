package tocsin.server.member.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import tocsin.loop.EventLoop;
import tocsin.mesh.Links;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.VariableComparison;
import tocsin.server.member.environment.Environment;

/// Connects the [VariableComparison] to a member's mesh and health. Thread-safe.
public final class MemberVariables {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final EventLoop loop;
  private final Environment environment;
  private final VariableComparison comparison;

  /// Announces the variables of the first configuration. Blocks until the loop has done so.
  ///
  /// @param values by reference; empty for a variable that is not set
  /// @param listener receives the references that must stay as text, on the loop
  public MemberVariables(
      MeshPart mesh,
      MemberHealth health,
      EventLoop loop,
      Environment environment,
      Map<String, Optional<String>> values,
      Consumer<Set<String>> listener) {
    this.loop = loop;
    this.environment = environment;
    this.comparison =
        loop.ask(() ->
                new VariableComparison(
                    mesh.replication(),
                    loop,
                    new Peers(mesh, health),
                    mesh.isFirstStart(),
                    values,
                    listener))
            .join();
  }

  private record Peers(MeshPart mesh, MemberHealth health) implements VariableComparison.Cluster {
    @Override
    public String self() {
      return mesh.self();
    }

    @Override
    public List<String> peers() {
      return mesh.peers().stream().map(Links.Peer::name).toList();
    }

    @Override
    public boolean isComplete() {
      return mesh.hasMetConfiguredPeers();
    }

    @Override
    public void lacksVariable(boolean lacks) {
      health.setLacksVariable(lacks);
    }
  }

  /// Announces the variables of a new configuration.
  public void use(Map<String, Optional<String>> values) {
    loop.executeUnbounded(() -> comparison.use(values));
  }

  /// Blocks until new variables have been compared or the time is over.
  public void awaitCompared(Duration limit) throws InterruptedException {
    long started = environment.monotonicNanos();
    while (ask(comparison::awaitsPeers)
        && environment.monotonicNanos() - started < limit.toNanos()) {
      environment.sleep(POLL_INTERVAL);
    }
    var _ =
        ask(() -> {
          comparison.start();
          return true;
        });
  }

  /// Unlike [EventLoop#ask], it waits while the loop is full.
  private boolean ask(BooleanSupplier question) throws InterruptedException {
    var answer = new ArrayBlockingQueue<Boolean>(1);
    loop.executeUnbounded(() -> answer.add(question.getAsBoolean()));
    return answer.take();
  }
}
