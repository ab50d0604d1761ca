package tocsin.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
  @Test
  void theReasonIsInWordsAndLacksThePath() {
    assertThat(FileErrors.reason(new AccessDeniedException("a.yml")))
        .isEqualTo("permission denied");
    assertThat(FileErrors.reason(new FileSystemException("a/b.yml", null, "Not a directory")))
        .isEqualTo("Not a directory");
  }

  @Test
  void theDescriptionHasThePathIfThereIsOne() {
    assertThat(FileErrors.describe(new NoSuchFileException("a.yml")))
        .isEqualTo("a.yml: no such file or directory");
    assertThat(FileErrors.describe(new IOException("Is a directory"))).isEqualTo("Is a directory");
  }

  @Test
  void theDescriptionOfAMoveHasBothPaths() {
    assertThat(FileErrors.describe(new AccessDeniedException("a.tmp", "a.zip", null)))
        .isEqualTo("a.tmp -> a.zip: permission denied");
    assertThat(FileErrors.describe(new FileSystemException("a.tmp", "a.zip", "Is a directory")))
        .isEqualTo("a.tmp -> a.zip: Is a directory");
  }
}
