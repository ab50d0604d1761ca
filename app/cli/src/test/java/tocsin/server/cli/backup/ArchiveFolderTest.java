package tocsin.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.backup.ArchiveFolder.SamplesIn;

class ArchiveFolderTest {
  @TempDir Path directory;

  @Test
  void keepsTheArchiveJustWrittenTheNewestOthersAndForeignFiles() throws IOException {
    var folder = new ArchiveFolder(directory, 2);
    Files.createFile(directory.resolve("tocsin-before-upgrade.zip"));
    for (int second : new int[] {2, 3, 4, 1}) {
      folder.prune(
          Files.createFile(folder.next(Instant.ofEpochSecond(second, 5))),
          SamplesIn.NEWEST,
          _ -> {});
    }
    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder(
            "tocsin-before-upgrade.zip",
            "tocsin-19700101T000004Z.zip",
            "tocsin-19700101T000001Z.zip");
  }

  /// Writes and prunes an archive for each of the seconds.
  private void backUp(int stateSince, SamplesIn policy, boolean samples, int... seconds)
      throws IOException {
    var folder = new ArchiveFolder(directory, 2);
    for (int second : seconds) {
      Instant now = Instant.ofEpochSecond(second);
      try (var writer = new ArchiveWriter(Files.newOutputStream(folder.next(now)))) {
        writer.addText("state/a/1.log", "contents");
        if (samples) {
          writer.addText("samples/block/index", "contents");
        }
        writer.finish(now, Instant.ofEpochSecond(stateSince), samples, List.of());
      }
      folder.prune(folder.next(now), policy, _ -> {});
    }
  }

  /// The second of each archive, with a plus if it has samples.
  private List<String> archives() throws IOException {
    var found = new ArrayList<String>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        Manifest manifest = ArchiveReader.verify(file);
        assertThat(manifest.files()).hasSize(manifest.samples() ? 2 : 1);
        found.add(
            Instant.parse(manifest.createdAt()).getEpochSecond() + (manifest.samples() ? "+" : ""));
      }
    }
    return found;
  }

  @Test
  void onlyTheNewestArchiveKeepsItsSamplesUnlessAllAreAskedFor() throws IOException {
    backUp(0, SamplesIn.NEWEST, true, 1, 2, 3);
    assertThat(archives()).containsExactly("2", "3+");

    backUp(0, SamplesIn.ALL, true, 4);
    assertThat(archives()).containsExactly("3+", "4+");
  }

  @Test
  void theNewestArchiveOfEachEarlierStateStaysWithItsSamples() throws IOException {
    backUp(0, SamplesIn.NEWEST, true, 1, 2);
    backUp(10, SamplesIn.NEWEST, true, 11, 12, 13);
    assertThat(archives()).containsExactly("2+", "12", "13+");

    backUp(20, SamplesIn.NEWEST, true, 21, 22, 23);
    assertThat(archives()).containsExactly("2+", "13+", "22", "23+");
  }

  @Test
  void aRestoredStateIsNoEarlierOne() throws IOException {
    backUp(0, SamplesIn.NEWEST, true, 1, 2);
    backUp(10, SamplesIn.NEWEST, true, 11);
    backUp(0, SamplesIn.NEWEST, true, 21, 22, 23);

    assertThat(archives()).containsExactly("22", "23+");
  }

  @Test
  void theLastSamplesStayWhileNewerArchivesLackThem() throws IOException {
    backUp(0, SamplesIn.NEWEST, true, 1);
    backUp(0, SamplesIn.NEWEST, false, 2, 3, 4);
    assertThat(archives()).containsExactly("1+", "3", "4");

    backUp(0, SamplesIn.NONE, false, 5);
    assertThat(archives()).containsExactly("4", "5");
  }

  @Test
  void onlyAbandonedDraftsAreDeleted() throws IOException {
    Instant now = Instant.now();
    Files.createFile(directory.resolve("tocsin-backup-1.partial"));
    Files.setLastModifiedTime(
        Files.createFile(directory.resolve("tocsin-backup-2.partial")),
        FileTime.from(now.minusSeconds(7_200)));

    new ArchiveFolder(directory, 1).deleteAbandonedDrafts(now);

    assertThat(directory.toFile().list()).containsExactly("tocsin-backup-1.partial");
  }

  @Test
  void needsADirectoryAndAPositiveCount() {
    assertThatThrownBy(() -> new ArchiveFolder(directory, 0)).hasMessageContaining("at least 1");
    assertThatThrownBy(() -> new ArchiveFolder(directory.resolve("a.zip"), 1))
        .hasMessageContaining("needs a directory");
  }
}
