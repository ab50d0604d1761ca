package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
class PrivateDataTest {
  @TempDir Path root;

  private static String mode(Path path) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 07777);
  }

  private Path directory(String name, String mode) throws IOException {
    return Files.setAttribute(
        Files.createDirectory(root.resolve(name)), "unix:mode", Integer.parseInt(mode, 8));
  }

  @Test
  void whatAMemberAndItsCommandsCreateIsClosedToOthers() throws Exception {
    Path archive = root.resolve("backup.zip");
    Path export = directory("export", "755");
    Path volume = directory("volume", "1777");
    try (var site = new Installation(root)) {
      Endpoint api = site.tocsin("data");
      assertThat(Cli.runSilently("backup", archive.toString(), "--alertmanager.url=" + api.url()))
          .isZero();
    }
    for (Path target : new Path[] {root.resolve("restored"), volume}) {
      assertThat(Cli.runSilently("restore", archive.toString(), "--storage.path=" + target))
          .isZero();
    }
    assertThat(
            Cli.runSilently("export", export.toString(), "--storage.path=" + root.resolve("data")))
        .isZero();

    for (String name :
        "data backup.zip restored volume/state export/silences export/nflog".split(" ", -1)) {
      assertThat(mode(root.resolve(name))).as(name).endsWith("0");
    }
    assertThat(mode(volume)).isEqualTo("1777");
  }

  @ParameterizedTest
  @CsvSource({"755, false, 700", "755, true, 755", "1777, false, 1777", "2775, true, 2775"})
  void anExistingDirectoryIsClosedUnlessItIsShared(
      String before, boolean hasOtherFiles, String after) throws Exception {
    Path data = directory("data", before);
    if (hasOtherFiles) {
      directory("data/other", "755");
    }
    try (var site = new Installation(root)) {
      site.stop(site.tocsin("data"));
    }

    assertThat(mode(data)).isEqualTo(after);
    if (hasOtherFiles) {
      assertThat(mode(data.resolve("other"))).isEqualTo("755");
    }
    if (after.equals(before)) {
      for (String name : new String[] {"state", "history", "samples", "last-valid-config"}) {
        // The group of a volume with fsGroup keeps its access.
        assertThat(mode(data.resolve(name)))
            .as(name)
            .matches(before.startsWith("2") ? "27[57]0" : "7[07]0");
      }
    }
  }
}
