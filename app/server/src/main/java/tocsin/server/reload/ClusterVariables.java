package tocsin.server.reload;

import tocsin.loop.EventLoop;
import tocsin.mesh.Links;
import tocsin.server.member.Member;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.VariableComparison;
import tocsin.server.member.health.MemberHealth;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/// Connects the [VariableComparison] to the mesh, and has the files parsed again when its result
/// changes. Thread-safe.
public final class ClusterVariables {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ConfigReader reader;
    private final EventLoop loop;
    private final VariableComparison comparison;
    private final CountDownLatch followed = new CountDownLatch(1);
    private volatile Runnable reparse = () -> {};

    /// Announces the variables of the configuration in force.
    public ClusterVariables(ConfigReader reader, Member member) {
        this.reader = reader;
        this.loop = member.pipeline().loop();
        MeshPart mesh = member.mesh();
        this.comparison =
                loop.ask(() ->
                                new VariableComparison(
                                        mesh.replication(),
                                        loop,
                                        new Peers(mesh, member.health()),
                                        mesh.isFirstStart(),
                                        reader.variables(),
                                        this::changed))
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
        public List<String> peersWithoutComparison() {
            return mesh.peersWithoutLabelVariables();
        }

        @Override
        public boolean hasPeerWithoutExpansion() {
            return mesh.hasPeerBefore060();
        }

        @Override
        public void lacksVariable(boolean lacks) {
            health.setLacksVariable(lacks);
        }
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
        loop.surely(() -> comparison.use(reader.variables()));
    }

    /// Blocks until new variables have been compared or the time is over, and applies the result.
    public void awaitCompared(Duration limit) throws InterruptedException {
        long started = System.nanoTime();
        while (ask(comparison::awaitsPeers) && System.nanoTime() - started < limit.toNanos()) {
            Thread.sleep(POLL_INTERVAL);
        }
        var _ =
                ask(() -> {
                    comparison.start();
                    return true;
                });
        followed.await();
        reparse.run();
    }

    /// Unlike [EventLoop#ask], it waits while the loop is full.
    private boolean ask(BooleanSupplier question) throws InterruptedException {
        var answer = new ArrayBlockingQueue<Boolean>(1);
        loop.surely(() -> answer.add(question.getAsBoolean()));
        return answer.take();
    }
}
