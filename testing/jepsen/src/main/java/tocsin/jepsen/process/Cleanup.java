package tocsin.jepsen.process;

/// A shutdown hook that removes members and namespaces if the harness is terminated.
public final class Cleanup implements AutoCloseable {
  private final Thread hook;

  /// Registers the hook.
  public Cleanup(Runnable putBack) {
    hook = Thread.ofPlatform().name("cleanup").unstarted(putBack);
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // Shutdown has begun, and the hook is running.
    }
  }
}
