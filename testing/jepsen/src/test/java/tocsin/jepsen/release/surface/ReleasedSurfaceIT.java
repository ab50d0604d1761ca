package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Everything that a release offered still exists. Additions pass. The README beside the listings
/// explains how to record another release.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleasedSurfaceIT {
    private static final Path LISTINGS =
            Path.of(
                    System.getProperty("tocsin.root"),
                    "testing/jepsen/src/test/resources/released-surface");
    private static final String RELEASE = System.getProperty("tocsin.surface.record", "");

    @TempDir static Path offline;
    private static Build build;
    private static Process probe;

    @BeforeAll
    static void startProbe() throws IOException {
        build = RELEASE.isEmpty() ? Build.current() : Build.packaged(Path.of(RELEASE));
        probe = build.start(offline, OfflineProbe.class, List.of());
    }

    @AfterAll
    static void stopProbe() {
        probe.destroyForcibly().onExit().join();
    }

    /// Runs first, while the offline probe works in the background.
    @Test
    @Order(1)
    void routesFieldsPayloadsAndMetricsRemain(@TempDir Path directory) throws IOException {
        var surface = MemberSurface.observe(build, LISTINGS.resolve("member"), directory);
        assertAll(
                () -> assertRemains("http.txt", surface.responses()),
                () -> assertRemains("webhook.txt", surface.webhook()),
                () -> assertRemains("metrics.txt", surface.metrics()));
        if (RELEASE.isEmpty()) {
            ReferencePages.assertListsMetrics(surface.metrics());
        }
    }

    @Test
    void commandsAndFlagsRemain() throws Exception {
        assertRemains("commands.txt", probed("commands.txt"));
    }

    @Test
    void configurationKeysRemain() throws Exception {
        assertRemains("config-keys.txt", probed("config-keys.txt"));
        if (RELEASE.isEmpty()) {
            ReferencePages.assertListsKeys(probed("config-keys.txt"));
        }
    }

    @Test
    void chartValuesRemain() throws IOException {
        assertRemains(
                "chart-values.txt",
                ChartSurface.observe(build, LISTINGS.resolve("marked-values.yaml")));
    }

    @Test
    void javaSignaturesRemain() throws Exception {
        assertRemains("java-api.txt", probed("java-api.txt"));
    }

    @Test
    void releasedTypesGainNoAbstractMethods() throws Exception {
        String name = "java-abstract-methods.txt";
        Listing current = probed(name);
        if (!RELEASE.isEmpty()) {
            current.write(LISTINGS.resolve(name));
        }
        Listing api = Listing.read(LISTINGS.resolve("java-api.txt"));
        current.sections().removeIf(type -> !api.entries(type).contains(JavaSurface.EXTENSIBLE));
        assertThat(current.missingFrom(Listing.read(LISTINGS.resolve(name))))
                .as("abstract methods that existing implementations lack; give them a default")
                .isEmpty();
    }

    private static Listing probed(String name) throws IOException, InterruptedException {
        assertThat(probe.waitFor(3, TimeUnit.MINUTES)).as("the probe finished").isTrue();
        assertThat(offline.resolve(name))
                .as("%s", Files.readString(offline.resolve("log")))
                .exists();
        return Listing.read(offline.resolve(name));
    }

    private static void assertRemains(String name, Listing observed) throws IOException {
        Path file = LISTINGS.resolve(name);
        assertThat(Listing.read(file).missingFrom(observed))
                .as("released entries of %s that this build lacks", name)
                .isEmpty();
        if (!RELEASE.isEmpty()) {
            observed.write(file);
        }
        assertThat(file).isNotEmptyFile();
    }
}
