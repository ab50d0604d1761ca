package tocsin.server.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class TerminalStreamTest {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final PrintStream out = new TerminalStream(new PrintStream(bytes, true, UTF_8));

  @Test
  void aCellStaysOnItsLine() {
    new Table("é\033[31m\nb").print(out);
    assertThat(bytes.toString(UTF_8)).isEqualTo("é\\u001b[31m\\nb  \n");
  }

  @Test
  void everyWayOfPrintingEscapes() {
    out.println("\233");
    out.printf("%s", "\r");
    assertThat(bytes.toString(UTF_8)).isEqualTo("\\u009b\n\\r");
  }
}
