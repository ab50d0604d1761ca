package tocsin.jepsen.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import tocsin.jepsen.process.Waiting;

/// Moves the wall clock and the monotonic clock of several processes together, with libfaketime.
///
/// The clocks move in steps. If they ran 500 times as fast instead, a failure detector would have
/// one millisecond for a probe, and idle timers would need many cores.
final class SteppedClock {
  private final Path library;
  private final Path file;
  private final String waker;
  private Duration ahead = Duration.ZERO;

  SteppedClock(Path folder) throws IOException {
    try (var found =
        Files.find(Path.of("/usr/lib"), 3, (path, _) -> path.endsWith("libfaketimeMT.so.1"))) {
      library = found.findFirst().orElseThrow(() -> new AssertionError("install libfaketime"));
    }
    file = folder.resolve("faketime");
    write();
    waker = agent(ThreadWaker.class);
  }

  /// Packs a class as a Java agent, and returns the option that loads it.
  String agent(Class<?> type) throws IOException {
    Path agent = file.resolveSibling(type.getSimpleName() + ".jar");
    var manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", type.getName());
    String name = type.getName().replace('.', '/') + ".class";
    try (var jar = new JarOutputStream(Files.newOutputStream(agent), manifest);
        var code = type.getResourceAsStream("/" + name)) {
      jar.putNextEntry(new JarEntry(name));
      code.transferTo(jar);
    }
    return "-javaagent:" + agent;
  }

  /// The environment that makes a process use this clock.
  Map<String, String> environment(String javaOptions) {
    return Map.of(
        "LD_PRELOAD",
        library.toString(),
        "FAKETIME_TIMESTAMP_FILE",
        file.toString(),
        // The file is read again when a real second begins, so all processes step together.
        "FAKETIME_CACHE_DURATION",
        "0",
        // With this workaround for old versions of glibc, the JVM's timed waits spin.
        "FAKETIME_FORCE_MONOTONIC_FIX",
        "0",
        "JDK_JAVA_OPTIONS",
        waker + " " + javaOptions,
        "FAKETIME_DONT_FAKE_MONOTONIC",
        "0",
        "NO_FAKE_STAT",
        "1");
  }

  Instant now() {
    return Instant.now().plus(ahead);
  }

  /// Returns when the processes see the new time.
  void advance(Duration step) throws IOException {
    ahead = ahead.plus(step);
    write();
    Waiting.pause(Duration.ofMillis(1_100 - System.currentTimeMillis() % 1_000));
  }

  private void write() throws IOException {
    Path draft =
        Files.writeString(file.resolveSibling("faketime.new"), "+" + ahead.toSeconds() + "\n");
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
