package tocsin.jepsen.process;

import java.util.List;

/// A restartable process, on the host or in a container. Signals are sent from the host.
public interface Running extends AutoCloseable {
  String name();

  void start();

  /// Whether it runs; a paused one does.
  boolean isAlive();

  /// Its process id on the host.
  long pid();

  /// Waits until it is gone, and kills it after fifteen seconds.
  void awaitEnd();

  /// Everything it has printed.
  String output();

  /// Sends a signal by its name; nothing happens when it does not run.
  default void signal(String signal) {
    if (isAlive()) {
      // A minimal system has only the shell's builtin.
      Commands.run(List.of("bash", "-c", "kill -" + signal + " " + pid()));
    }
  }

  /// Kills it with no chance to clean up, and waits until it is gone.
  default void killHard() {
    signal("KILL");
    awaitEnd();
  }

  /// Asks it to end, waits, and kills it after fifteen seconds.
  default void terminate() {
    signal("TERM");
    awaitEnd();
  }

  /// Sends SIGSTOP. Its connections stay open.
  default void pause() {
    signal("STOP");
  }

  /// Sends SIGCONT.
  default void resume() {
    signal("CONT");
  }

  /// The last lines it has printed, for a failure's message.
  default String tail() {
    List<String> lines = output().lines().toList();
    return name()
        + ":\n"
        + String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size()));
  }

  @Override
  default void close() {
    resume();
    terminate();
  }
}
