package tocsin.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkSelectsTheEncoding(Charset charset) throws IOException {
    assertThat(TextFiles.decode("\ufeffa: é🔔".getBytes(charset))).isEqualTo("a: é🔔");
  }

  @Test
  void aLatin1ByteIsReportedWithItsLine() {
    assertThatThrownBy(
            () -> TextFiles.decode("a: 1\nb: café\n".getBytes(StandardCharsets.ISO_8859_1)))
        .hasMessageContaining("line 2 is not UTF-8 text");
  }
}
