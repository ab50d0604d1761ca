package tocsin.server.member.memory;

import java.time.Duration;
import java.util.List;
import tocsin.loop.EventLoop;
import tocsin.rules.AlertSink;
import tocsin.server.member.environment.Environment;
import tocsin.storage.local.LocalStore;

/// Watches the heap and the memory budget on a loop of its own.
public final class MemoryPart {
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final int LOOP_LIMIT = 16;

  private final Environment environment;
  private final OverloadMonitor monitor;
  private final EventLoop loop;

  private MemoryPart(Environment environment, OverloadMonitor monitor) {
    this.environment = environment;
    this.monitor = monitor;
    loop = environment.loop("memory", LOOP_LIMIT);
  }

  /// Starts watching.
  ///
  /// @param alerts gets the alert that reports an overload
  public static MemoryPart start(
      LocalStore store, String member, AlertSink alerts, Environment environment) {
    var monitor = new OverloadMonitor(environment.memory(), member, alerts);
    monitor.register(environment.registry());
    if (store.unloadedBytes() > 0) {
      monitor.storeIsPartial(store.unloadedBytes());
    }
    var part = new MemoryPart(environment, monitor);
    part.loop.execute(part::tick);
    return part;
  }

  private void tick() {
    loop.after(INTERVAL, this::tick);
    environment.memory().setHeapFull(environment.isHeapFull());
    monitor.check(loop.now());
  }

  /// A sentence for each thing that is being shed.
  public List<String> problems() {
    return monitor.problems();
  }
}
