package tocsin.gates;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Sources are formatted by google-java-format; run `tools/format`.
class FormatTest {
  private final Formatter formatter = new Formatter();

  @Test
  void everySourceIsFormatted() {
    List<String> unformatted =
        Sources.all().parallelStream()
            .filter(file -> !isFormatted(file))
            .map(Sources::relative)
            .toList();
    assertThat(unformatted).as("run tools/format").isEmpty();
  }

  private boolean isFormatted(Path file) {
    String text = Sources.text(file);
    try {
      return formatter.formatSourceAndFixImports(text).equals(text);
    } catch (FormatterException e) {
      throw new AssertionError(Sources.relative(file), e);
    }
  }
}
