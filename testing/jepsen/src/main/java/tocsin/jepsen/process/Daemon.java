package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A restartable process whose output goes to a file.
public final class Daemon implements Running {
  private final String name;
  private final Path log;
  private final List<String> command;
  private final Map<String, String> environment;
  private @Nullable Process process;

  /// A process that is not yet started.
  public Daemon(String name, Path log, List<String> command) {
    this(name, log, command, Map.of());
  }

  /// A process with additional environment variables.
  public Daemon(String name, Path log, List<String> command, Map<String, String> environment) {
    this.name = name;
    this.log = log;
    this.command = List.copyOf(command);
    this.environment = Map.copyOf(environment);
  }

  @Override
  public void start() {
    if (isAlive()) {
      throw new IllegalStateException(name + " runs already");
    }
    try {
      var builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().putAll(environment);
      Process started =
          builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
      Started.note(started.pid());
      process = started;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isAlive() {
    Process running = process;
    return running != null && running.isAlive();
  }

  @Override
  public long pid() {
    Process running = process;
    if (running == null) {
      throw new IllegalStateException(name + " does not run");
    }
    return running.pid();
  }

  @Override
  public void awaitEnd() {
    Process running = process;
    if (running == null) {
      return;
    }
    try {
      if (!running.waitFor(15, TimeUnit.SECONDS)) {
        running.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      running.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    Started.forget(running.pid());
    process = null;
  }

  @Override
  public String output() {
    try {
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String name() {
    return name;
  }
}
