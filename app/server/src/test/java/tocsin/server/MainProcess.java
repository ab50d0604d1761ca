package tocsin.server;

import java.util.List;
import java.util.stream.Stream;

/// The command that runs Tocsin from the tests' class path.
public final class MainProcess {
  private MainProcess() {}

  static List<String> command(String... arguments) {
    return withHeap("1g", arguments);
  }

  public static List<String> withHeap(String heap, String... arguments) {
    return withResources(heap, Runtime.getRuntime().availableProcessors(), arguments);
  }

  public static List<String> withResources(String heap, int cores, String... arguments) {
    String root = System.getProperty("tocsin.root");
    return Stream.concat(
            Stream.of(
                System.getProperty("java.home") + "/bin/java",
                "@" + root + "/tools/jvm.options",
                "-XX:TieredStopAtLevel=1",
                "-Xmx" + heap,
                "-XX:ActiveProcessorCount=" + cores,
                "-Dtocsin.home=" + root,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()),
            Stream.of(arguments))
        .toList();
  }
}
