package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
  @TempDir Path folder;

  private String version() {
    return WatchedFiles.version(List.of(folder + "/*/*.alerts"));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  void filesInWildcardFoldersAreWatchedWhateverTheirExtension() throws IOException {
    String empty = version();
    write("team/a.alerts", "a");
    String added = version();
    Path file = write("team/a.alerts", "ab");
    assertThat(List.of(empty, added, version())).doesNotHaveDuplicates();
    Files.delete(file);
    assertThat(version()).isEqualTo(empty);
  }

  @Test
  void aSwappedLinkIsAChangeEvenWithTheSameSizeAndTime() throws IOException {
    Path first = write("team/v1", "a");
    Path second =
        Files.setLastModifiedTime(write("team/v2", "b"), Files.getLastModifiedTime(first));
    Path link = Files.createSymbolicLink(folder.resolve("team/a.alerts"), first);
    String before = version();
    Files.delete(link);
    Files.createSymbolicLink(link, second);
    assertThat(version()).isNotEqualTo(before);
  }

  @Test
  void otherFilesAreNotWatched() throws IOException {
    String before = version();
    write("team/notes.yml", "x");
    assertThat(version()).isEqualTo(before);
  }
}
