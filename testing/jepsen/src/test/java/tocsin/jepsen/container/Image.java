package tocsin.jepsen.container;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.google.common.base.Suppliers;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import tocsin.jepsen.process.Commands;

/// Builds the image from the current jars, once for each test JVM.
final class Image {
  private static final String GIVEN = System.getProperty("tocsin.image", "");
  private static final String NAME =
      GIVEN.isEmpty() ? "tocsin:test-" + ProcessHandle.current().pid() : GIVEN;

  private static final Supplier<String> PREPARED = Suppliers.memoize(Image::prepare);

  static {
    // By default, these log all traffic with the engine.
    for (String logger : List.of("com.github.dockerjava", "org.testcontainers")) {
      ((Logger) LoggerFactory.getLogger(logger)).setLevel(Level.WARN);
    }
  }

  private Image() {}

  /// The image's name. Fails if no container engine is running.
  static String name() {
    return PREPARED.get();
  }

  private static String prepare() {
    Commands.run(List.of(Commands.require("docker").toString(), "version")).required();
    assertThat(Commands.run(List.of("id", "-u")).required())
        .as("user id: partitioning containers needs root")
        .isEqualTo("0");
    if (GIVEN.isEmpty()) {
      build();
    }
    return NAME;
  }

  private static void build() {
    String tool = Path.of(System.getProperty("tocsin.root"), "tools", "image").toString();
    Commands.run(List.of("env", "TOCSIN_NO_BUILD=1", tool, NAME)).required();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> Commands.run(List.of("docker", "rmi", "-f", NAME))));
  }
}
