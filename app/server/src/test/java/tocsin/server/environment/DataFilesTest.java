package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.durable.DurableLog;
import tocsin.server.fixture.Installation;

class DataFilesTest {
  @TempDir Path root;

  @Test
  @Tag("long")
  void onlyTheOwnerReadsStoredConfigurationWhicheverReleaseWroteIt() throws Exception {
    Path configs = Files.createDirectories(root.resolve("data/state/configs"));
    Files.writeString(configs.resolve(DurableLog.FIRST_SEGMENT), "a torn record with a secret");
    Files.writeString(configs.resolve("draft"), "a secret");
    try (var site = new Installation(root)) {
      site.stop(site.tocsin("data", "--web.enable-config-api"));
    }

    try (Stream<Path> files = Files.walk(configs)) {
      assertThat(files)
          .hasSizeGreaterThan(3)
          .allSatisfy(file ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                  .endsWith("------"));
    }
  }

  @Test
  void anUnreadableNameIsNamed() throws IOException {
    Files.write(root.resolve("member-name"), new byte[] {-1, -2});
    assertThatThrownBy(() -> DataDirectory.open(root))
        .hasMessageContaining("member-name is unreadable");
  }
}
