package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import tocsin.server.cli.Cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// A copy of the data that a release wrote; see [DataFixtureGenerator].
///
/// @param origin the time to which the generator's timestamps are relative
/// @param stopped when the release was killed, just after the backup
record DataFixture(Path data, Instant origin, Instant stopped) {
    /// What the releases left. Never change or remove one.
    enum Source {
        DIRECTORY_0_1_0,
        DIRECTORY_0_2_0,
        BACKUP_0_2_0
    }

    static DataFixture extract(Source source, Path into) throws IOException {
        return switch (source) {
            case DIRECTORY_0_1_0 -> unzip("data-format-1.zip", into);
            case DIRECTORY_0_2_0 -> unzip("data-0.2.0.zip", into);
            case BACKUP_0_2_0 -> restore("0.2.0", into);
        };
    }

    private static DataFixture unzip(String name, Path into) throws IOException {
        try (var zip = new ZipInputStream(resource(name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith("data/")) {
                    Path file = into.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
        return withTimesOf(name, into.resolve("data"));
    }

    private static DataFixture restore(String release, Path into) throws IOException {
        Path archive = into.resolve("backup.zip");
        try (InputStream in = resource("backup-" + release + ".zip")) {
            Files.copy(in, archive);
        }
        Path data = into.resolve("data");
        assertThat(Cli.runSilently("restore", archive.toString(), "--storage.path=" + data))
                .as("exit status of restore")
                .isZero();
        return withTimesOf("data-" + release + ".zip", data);
    }

    private static DataFixture withTimesOf(String name, Path data) throws IOException {
        var times = new Properties();
        try (var zip = new ZipInputStream(resource(name))) {
            assertThat(zip.getNextEntry().getName()).isEqualTo("fixture.properties");
            times.load(zip);
        }
        return new DataFixture(
                data,
                Instant.parse(times.getProperty("origin")),
                Instant.parse(times.getProperty("stopped")));
    }

    private static InputStream resource(String name) {
        InputStream in = DataFixture.class.getResourceAsStream(name);
        assertThat(in).as("%s; run tools/make-data-fixture", name).isNotNull();
        return in;
    }
}
