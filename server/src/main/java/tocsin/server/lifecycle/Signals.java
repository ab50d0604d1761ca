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

/// The signals that a member answers, as a queue for the main thread to take from. Reloads
/// coalesce: one that waits is enough.
///
/// `sun.misc.Signal` is the only way to hear of SIGHUP, and the only way to end with status 0 on
/// SIGTERM; javac warns of its use and cannot be told not to, hence the reflection.
public final class Signals {
    /// What a signal asks for.
    public enum Request {
        /// SIGHUP: load the configuration anew.
        RELOAD,
        /// SIGTERM, SIGINT: finish what is under way, and end.
        STOP
    }

    private static final Map<String, Request> MEANING =
            Map.of("HUP", Request.RELOAD, "TERM", Request.STOP, "INT", Request.STOP);

    /// Each has room once.
    private final BlockingQueue<Request> requests = new ArrayBlockingQueue<>(2);

    /// Signals come on threads of their own.
    private final ReentrantLock asking = new ReentrantLock();

    private Signals() {}

    /// Listens from now on. Where the platform knows no such signals, nothing is ever heard.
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
            if (handler.getField("SIG_IGN")
                    .get(null)
                    .equals(install.invoke(null, named, callback))) {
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

    /// Asks for something as a signal would.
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
