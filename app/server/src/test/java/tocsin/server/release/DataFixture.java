package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// An extracted copy of a data directory that a release wrote; see [DataFixtureGenerator].
///
/// @param origin the time to which the generator's timestamps are relative
/// @param stopped when the release was killed
record DataFixture(Path data, Instant origin, Instant stopped) {
    static DataFixture extract(int format, Path into) throws IOException {
        InputStream archive =
                DataFixture.class.getResourceAsStream("data-format-" + format + ".zip");
        assertThat(archive)
                .as("fixture of format %d; run tools/make-data-fixture", format)
                .isNotNull();
        try (var zip = new ZipInputStream(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = into.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        var times = new Properties();
        try (InputStream in = Files.newInputStream(into.resolve("fixture.properties"))) {
            times.load(in);
        }
        return new DataFixture(
                into.resolve("data"),
                Instant.parse(times.getProperty("origin")),
                Instant.parse(times.getProperty("stopped")));
    }
}
