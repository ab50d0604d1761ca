package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A JVM reads its cache times once, so this starts one.
final class NameCacheTest {
  @Test
  void aNameThatAppearsOrMovesIsFoundWithinSeconds(@TempDir Path folder) throws Exception {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                "-cp",
                System.getProperty("java.class.path"),
                Lookups.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
        .containsExactly("unknown", "127.0.0.21", "127.0.0.31");
  }

  static final class Lookups {
    private Lookups() {}

    public static void main(String[] arguments) throws Exception {
      NameCache.shorten();
      Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
      for (String line : new String[] {"", "127.0.0.21 pod", "127.0.0.31 pod"}) {
        Files.writeString(hosts, line + "\n");
        Thread.sleep(line.isEmpty() ? 0 : 1_100);
        try {
          System.out.println(InetAddress.getByName("pod").getHostAddress());
        } catch (UnknownHostException _) {
          System.out.println("unknown");
        }
      }
    }
  }
}
