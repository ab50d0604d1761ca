package tocsin.jepsen.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Starts Tocsin through its `tocsin` script, so that tests use the class path, JVM options and AOT
/// cache that users get.
public final class Launcher {
  private static final Map<Path, List<String>> PREPARED = new ConcurrentHashMap<>();

  private Launcher() {}

  /// The command line of this checkout's build, without arguments.
  public static List<String> command() {
    return command(Path.of(System.getProperty("tocsin.root", "."), "tocsin").toAbsolutePath());
  }

  /// The command line of the build that `script` belongs to, without arguments.
  public static List<String> command(Path script) {
    return PREPARED.computeIfAbsent(script, Launcher::prepare);
  }

  /// The first start writes the AOT cache. Members that start together would each write one.
  private static List<String> prepare(Path script) {
    List<String> command =
        List.of(
            "env",
            "TOCSIN_NO_BUILD=1",
            "TOCSIN_JAVA_HOME=" + System.getProperty("java.home"),
            "TOCSIN_JAVA_OPTS=-Xmx512m " + System.getProperty("tocsin.member.options", ""),
            script.toString());
    var first = new ArrayList<>(command);
    first.add("--version");
    Commands.run(first).required();
    return command;
  }
}
