package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir private Path folder;

  private static String name(Path home) throws Exception {
    try (var open = DataDirectory.open(home)) {
      return open.name();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectory(to);
    Files.copy(from.resolve("member-name"), to.resolve("member-name"));
  }

  @Test
  void aMemberKeepsItsNameAndACopyOfItsFolderHasAnother() throws Exception {
    Path first = folder.resolve("first");
    String name = name(first);
    assertThat(name(first)).isEqualTo(name);
    copy(first, folder.resolve("second"));
    String other = name(folder.resolve("second"));
    assertThat(other).isNotEmpty().isNotEqualTo(name);
    assertThat(name(folder.resolve("second"))).isEqualTo(other);
    Files.move(first, folder.resolve("moved"));
    assertThat(name(folder.resolve("moved"))).isEqualTo(name);
  }

  @Test
  void aNameOfAnEarlierVersionIsKept() throws Exception {
    Files.writeString(folder.resolve("member-name"), "old\n");
    assertThat(name(folder)).isEqualTo("old");
    assertThat(name(folder)).isEqualTo("old");
    copy(folder, folder.resolve("copy"));
    assertThat(name(folder.resolve("copy"))).isNotEqualTo("old");
  }
}
