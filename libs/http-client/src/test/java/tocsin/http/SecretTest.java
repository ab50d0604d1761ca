package tocsin.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretTest {
  @Test
  void aMissingFileIsReportedInWords(@TempDir Path folder) {
    Path file = folder.resolve("token");

    assertThatThrownBy(Secret.in(file)::reveal)
        .hasMessage("cannot read the secret file " + file + ": no such file or directory");
  }
}
