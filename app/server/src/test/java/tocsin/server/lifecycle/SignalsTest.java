package tocsin.server.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SignalsTest {
  /// Sends itself SIGHUP and prints the resulting request.
  static final class Child {
    public static void main(String[] arguments) throws Exception {
      Signals signals = Signals.listen();
      new ProcessBuilder("sh", "-c", "kill -HUP " + ProcessHandle.current().pid())
          .start()
          .waitFor();
      System.out.print(signals.take(Duration.ofSeconds(30)).orElseThrow());
    }
  }

  @Test
  void sighupReloadsUnderNohup() throws IOException {
    Process child =
        new ProcessBuilder(
                "nohup",
                System.getProperty("java.home") + "/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(child.getInputStream().readAllBytes(), UTF_8)).endsWith("RELOAD");
  }
}
