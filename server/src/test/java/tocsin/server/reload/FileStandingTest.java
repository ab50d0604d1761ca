package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class FileStandingTest {
    @TempDir Path folder;

    private String standing() {
        return FileStanding.of(List.of(folder, folder.resolve("rules")));
    }

    @Test
    void aFileThatIsWrittenAddedOrRemovedChangesHowTheyStand() throws IOException {
        String empty = standing();
        Path file = Files.writeString(folder.resolve("alertmanager.yml"), "a");
        String one = standing();
        assertThat(one).isNotEqualTo(empty).isEqualTo(standing());
        Files.writeString(file, "ab");
        String written = standing();
        assertThat(written).isNotEqualTo(one);
        Files.createDirectory(folder.resolve("rules"));
        Files.writeString(folder.resolve("rules/x.yml"), "");
        assertThat(standing()).isNotEqualTo(written);
    }

    /// Kubernetes writes a ConfigMap anew beside the old one, and swaps a link.
    @Test
    void aLinkThatIsSwappedIsAChange() throws IOException {
        for (String version : List.of("v1", "v2")) {
            Files.createDirectory(folder.resolve(version));
            Files.writeString(
                    folder.resolve(version).resolve("a.yml"),
                    "text of " + version.repeat(version.equals("v1") ? 1 : 2));
        }
        Path data = Files.createSymbolicLink(folder.resolve("..data"), Path.of("v1"));
        Files.createSymbolicLink(folder.resolve("a.yml"), Path.of("..data", "a.yml"));
        String before = standing();
        Files.delete(data);
        Files.createSymbolicLink(data, Path.of("v2"));
        assertThat(standing()).isNotEqualTo(before);
    }

    @Test
    void otherFilesDoNotCount() throws IOException {
        String before = standing();
        Files.writeString(folder.resolve("notes.md"), "x");
        assertThat(standing()).isEqualTo(before);
    }
}
