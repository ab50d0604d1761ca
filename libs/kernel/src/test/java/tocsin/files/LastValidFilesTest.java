package tocsin.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastValidFilesTest {
  private static final String NAME = "/etc/tocsin/rules.yml";

  /// The file in which the releases keep the text of [#NAME].
  private static final String COPY = "200451f6-8b47-38ac-bb6c-794f5f85fca0.yml";

  @TempDir private Path folder;

  @Test
  void readsTheCopyOfARelease() throws IOException {
    Files.writeString(folder.resolve(COPY), "groups: []");
    assertThat(new LastValidFiles(folder).read(NAME)).contains("groups: []");
  }

  @Test
  void aDamagedCopyIsReplacedByOneThatOnlyItsOwnerCanRead() throws IOException {
    Path copy = Files.write(folder.resolve(COPY), new byte[] {(byte) 0xff});
    var files = new LastValidFiles(folder);
    assertThat(files.read(NAME)).isEmpty();
    files.write(NAME, "new");
    assertThat(copy).hasContent("new");
    assertThat(Files.getPosixFilePermissions(copy))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void aFailedWriteLeavesNoDraft() throws IOException {
    Path obstacle = Files.createDirectory(folder.resolve(COPY));
    new LastValidFiles(folder).write(NAME, "new");
    assertThat(folder.toFile().listFiles()).containsExactly(obstacle.toFile());
  }

  @Test
  void retainsOnlyTheGivenNames() {
    var files = new LastValidFiles(folder.resolve("copies"));
    files.write("a", "first");
    files.write("b", "second");
    files.retain(List.of("b"));
    assertThat(files.read("a")).isEmpty();
    assertThat(files.read("b")).contains("second");
  }
}
