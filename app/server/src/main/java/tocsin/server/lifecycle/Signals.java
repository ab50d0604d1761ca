package tocsin.server.lifecycle;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Queues signals for the main thread. Pending reloads are coalesced.
///
/// Only `sun.misc.Signal` can handle SIGHUP, or exit with status 0 on SIGTERM. It is called by
/// reflection, because javac's warning about it cannot be suppressed.
public final class Signals {
  /// What a signal asks for.
  public enum Request {
    /// SIGHUP: reload the configuration.
    RELOAD,
    /// SIGTERM or SIGINT: shut down gracefully.
    STOP,
    /// The member has given up its name: close it, and open it again in this process.
    RESTART
  }

  private static final Map<String, Request> MEANING =
      Map.of("HUP", Request.RELOAD, "TERM", Request.STOP, "INT", Request.STOP);

  /// Holds each request at most once.
  private final BlockingQueue<Request> requests = new ArrayBlockingQueue<>(Request.values().length);

  /// Each signal is handled on its own thread.
  private final ReentrantLock asking = new ReentrantLock();

  private Signals() {}

  /// Installs the handlers for the signals that the platform has.
  public static Signals listen() {
    var signals = new Signals();
    MEANING.forEach(signals::handle);
    return signals;
  }

  private void handle(String name, Request request) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object callback =
          Proxy.newProxyInstance(
              Signals.class.getClassLoader(),
              new Class<?>[] {handler},
              (self, method, arguments) ->
                  switch (method.getName()) {
                    case "handle" -> {
                      put(request);
                      yield null;
                    }
                    case "equals" -> false;
                    case "hashCode" -> System.identityHashCode(self);
                    default -> name;
                  });
      Object named = signal.getConstructor(String.class).newInstance(name);
      var install = signal.getMethod("handle", signal, handler);
      if (handler.getField("SIG_IGN").get(null).equals(install.invoke(null, named, callback))) {
        stopIgnoring((Integer) signal.getMethod("getNumber").invoke(named));
        install.invoke(null, named, callback);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot listen to SIG" + name, e);
    }
  }

  /// The JVM installs no handler for a signal that was ignored at start-up, as SIGHUP is under
  /// `nohup`. The default action would end the process, so `getpid` stands in as a harmless
  /// handler.
  @SuppressWarnings("restricted")
  private static void stopIgnoring(int number) {
    Linker linker = Linker.nativeLinker();
    var libc = linker.defaultLookup();
    var signal =
        linker.downcallHandle(
            libc.findOrThrow("signal"),
            FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
    try {
      signal.invokeExact(number, libc.findOrThrow("getpid"));
    } catch (Throwable e) {
      throw new IllegalStateException("cannot stop ignoring signal " + number, e);
    }
  }

  /// Queues a request as if its signal had arrived.
  public void put(Request request) {
    asking.lock();
    try {
      if (!requests.contains(request)) {
        requests.add(request);
      }
    } finally {
      asking.unlock();
    }
  }

  /// Waits for the next request.
  public Request take() throws InterruptedException {
    return requests.take();
  }

  /// Waits for the next request, for no longer than this.
  public Optional<Request> take(Duration longest) throws InterruptedException {
    return Optional.ofNullable(requests.poll(longest.toMillis(), TimeUnit.MILLISECONDS));
  }
}
