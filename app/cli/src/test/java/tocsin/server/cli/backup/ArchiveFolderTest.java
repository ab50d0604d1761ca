package tocsin.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

class ArchiveFolderTest {
    @TempDir Path directory;

    @Test
    void keepsTheArchiveJustWrittenTheNewestOthersAndForeignFiles() throws IOException {
        var folder = new ArchiveFolder(directory, 2);
        Files.createFile(directory.resolve("tocsin-before-upgrade.zip"));
        for (int second : new int[] {2, 3, 4, 1}) {
            folder.prune(Files.createFile(folder.next(Instant.ofEpochSecond(second, 5))));
        }
        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder(
                        "tocsin-before-upgrade.zip",
                        "tocsin-19700101T000004Z.zip",
                        "tocsin-19700101T000001Z.zip");
    }

    @Test
    void needsADirectoryAndAPositiveCount() {
        assertThatThrownBy(() -> new ArchiveFolder(directory, 0))
                .hasMessageContaining("at least 1");
        assertThatThrownBy(() -> new ArchiveFolder(directory.resolve("a.zip"), 1))
                .hasMessageContaining("needs a directory");
    }
}
