package tocsin.notify;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import tocsin.loop.EventLoop;

/// Runs delivery events one after the other, so that an effect never re-enters a state machine.
/// Confined to the pipeline's loop, and empty at the end of each of its tasks.
final class Mailbox implements Executor {
  private final EventLoop loop;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private boolean draining;

  Mailbox(EventLoop loop) {
    this.loop = loop;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    drain();
  }

  private void drain() {
    if (draining) {
      return;
    }
    draining = true;
    try {
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    } finally {
      draining = false;
      if (!tasks.isEmpty()) {
        // A task threw. The other deliveries must still get their events.
        loop.executeUnbounded(this::drain);
      }
    }
  }
}
