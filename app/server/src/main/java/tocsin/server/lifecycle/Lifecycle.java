package tocsin.server.lifecycle;

import io.dropwizard.lifecycle.JettyManaged;
import io.dropwizard.lifecycle.Managed;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.eclipse.jetty.util.component.ContainerLifeCycle;
import org.eclipse.jetty.util.component.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds a member's components as Dropwizard managed objects, which stop in reverse order.
///
/// The container is separate from the HTTP server's and runs from the start. Components open before
/// the server exists, and must also be closed when start-up fails before that point.
public final class Lifecycle implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

  private final ContainerLifeCycle container = new ContainerLifeCycle();
  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by `lock`.
  private boolean closing;

  /// An empty, running lifecycle.
  public Lifecycle() {
    LifeCycle.start(container);
  }

  /// Registers a component that is already open, and returns it. Part of a start runs in the
  /// background, so a component can come after [#close] has begun. It is then closed at once.
  public <T extends AutoCloseable> T opened(String name, T part) {
    var step = new JettyManaged(new Step(name, part));
    lock.lock();
    try {
      if (!closing) {
        container.addManaged(step);
        return part;
      }
    } finally {
      lock.unlock();
    }
    LifeCycle.start(step);
    LifeCycle.stop(step);
    return part;
  }

  /// The components of a type in the order opened, including those of nested lifecycles.
  public <T> List<T> open(Class<T> kind) {
    return container.getBeans(JettyManaged.class).stream()
        .map(managed -> ((Step) managed.getManaged()).part())
        .flatMap(part ->
            part instanceof Lifecycle inner
                ? inner.open(kind).stream()
                : Stream.of(part).filter(kind::isInstance).map(kind::cast))
        .toList();
  }

  /// Closes every component once, even if some fail. The first failure is the cause of the
  /// exception, and carries the others as suppressed.
  @Override
  public void close() {
    lock.lock();
    try {
      closing = true;
    } finally {
      lock.unlock();
    }
    if (container.isRunning()) {
      LifeCycle.stop(container);
    }
  }

  private record Step(String name, AutoCloseable part) implements Managed {
    @Override
    public void stop() throws Exception {
      try {
        part.close();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        LOG.atError().addKeyValue("step", name).log("teardown step failed", e);
        throw e;
      }
    }
  }
}
