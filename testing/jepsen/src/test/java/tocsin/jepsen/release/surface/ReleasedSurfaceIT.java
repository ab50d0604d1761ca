package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import tocsin.jepsen.admission.Jvms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// Everything that a release offered still exists, with the same defaults and payloads. Additions
/// pass, unless they break a Java program. The README beside the listings explains how to record
/// another release.
@Tag("release")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Jvms(4)
class ReleasedSurfaceIT {
    private static final Path LISTINGS =
            Path.of(
                    System.getProperty("tocsin.root"),
                    "testing/jepsen/src/test/resources/released-surface");
    private static final String RELEASE = System.getProperty("tocsin.surface.record", "");

    /// The public types that the next release will add to the API, each with its reason. Empty this
    /// when that release is recorded.
    private static final Map<String, String> NEW_TYPES =
            Map.of(
                    "tocsin.durable.PendingWrites",
                            "a parameter of Wal.open, so that logs on one disk share what they know"
                                    + " of it",
                    "tocsin.durable.PendingWrites$Write", "the result of PendingWrites.begin",
                    "tocsin.rules.StorageAccess", "the result of RuleManager.storageAccess",
                    "tocsin.rules.StorageAccess$Kind", "a component of StorageAccess");

    @TempDir static Path offline;
    private static Build build;
    private static Process probe;

    /// As it was before a recording added to it.
    private static Listing releasedApi;

    @BeforeAll
    static void startProbe() throws IOException {
        releasedApi = Listing.read(LISTINGS.resolve("java-api.txt"));
        build = RELEASE.isEmpty() ? Build.current() : Build.packaged(Path.of(RELEASE));
        probe =
                build.start(
                        offline,
                        OfflineProbe.class,
                        List.of(LISTINGS.toString(), String.valueOf(!RELEASE.isEmpty())));
    }

    @AfterAll
    static void stopProbe() {
        probe.destroyForcibly().onExit().join();
    }

    /// Runs first, while the offline probe works in the background.
    @Test
    @Order(1)
    void routesFieldsPayloadsAndMetricsRemain(@TempDir Path directory) throws Exception {
        var surface = MemberSurface.observe(build, LISTINGS.resolve("member"), directory);
        assertAll(
                () -> assertRemains("http.txt", surface.responses()),
                () -> assertRemains("openapi.txt", surface.described()),
                () -> assertRemains("webhook.txt", surface.webhook()),
                () -> assertRemains("payloads.txt", surface.payloads()),
                () -> assertRemains("metrics.txt", surface.metrics()));
        if (RELEASE.isEmpty()) {
            ReferencePages.assertListsMetrics(surface.metrics());
        } else {
            assertThat(DescribedRoutes.uncalled(surface.described(), surface.responses()))
                    .as("routes to add to HttpScenario")
                    .isEmpty();
        }
    }

    @Test
    void commandsFlagsAndTheirDefaultsRemain() throws Exception {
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
    void configurationDefaultsRemain() throws Exception {
        assertRemains("config-defaults.txt", probed("config-defaults.txt"));
    }

    @Test
    void chartValuesAndTheirDefaultsRemain(@TempDir Path directory) throws IOException {
        var chart =
                new ChartSurface(
                        build.root().resolve("deploy/helm/tocsin"),
                        directory.resolve("values.json"));
        Listing values = chart.observe(LISTINGS.resolve("marked-values.yaml"));
        assertRemains("chart-values.txt", values);
        if (!RELEASE.isEmpty()) {
            assertThat(chart.unlisted(values)).as("values to add to marked-values.yaml").isEmpty();
        }
    }

    /// Runs last, because it needs the recorded types.
    @Test
    @Order(Integer.MAX_VALUE)
    void artifactsStillProvideTheirPackages() throws Exception {
        Path file = LISTINGS.resolve("java-artifacts.txt");
        var artifacts =
                new ArtifactSurface(
                        build.root(), Listing.read(LISTINGS.resolve("java-api.txt")).sections());
        Listing released = Listing.read(file);
        if (RELEASE.isEmpty()) {
            assertThat(released.missingFrom(artifacts.provided(released.sections())))
                    .as(
                            "packages that are neither in their released artifact nor in its"
                                    + " compile dependencies")
                    .isEmpty();
        } else {
            String version = System.getProperty("tocsin.surface.version");
            assertThat(version).as("-Dtocsin.surface.version").isNotBlank();
            released.addAll(artifacts.held(version));
            released.write(file);
        }
        assertThat(file).isNotEmptyFile();
    }

    @Test
    void javaSignaturesRemain() throws Exception {
        assertRemains("java-api.txt", probed("java-api.txt"));
    }

    @Test
    void everyNewPublicTypeHasAReason() throws Exception {
        var added = new TreeSet<>(probed("java-api.txt").sections());
        added.removeAll(releasedApi.sections());
        if (RELEASE.isEmpty()) {
            assertThat(added)
                    .as("public types to move to an internal package, or to add to NEW_TYPES")
                    .containsExactlyInAnyOrderElementsOf(NEW_TYPES.keySet());
        }
    }

    @Test
    void releasedTypesGainNoAbstractMethods() throws Exception {
        String name = "java-abstract-methods.txt";
        Listing current = probed(name);
        current.sections()
                .removeIf(type -> !releasedApi.entries(type).contains(JavaSurface.EXTENSIBLE));
        assertThat(current.missingFrom(Listing.read(LISTINGS.resolve(name))))
                .as("abstract methods that existing implementations lack; give them a default")
                .isEmpty();
        if (!RELEASE.isEmpty()) {
            probed(name).write(LISTINGS.resolve(name));
        }
    }

    @Test
    void releasedTypesKeepTheirShapes() throws Exception {
        String name = "java-shapes.txt";
        Path file = LISTINGS.resolve(name);
        JavaShapes.assertUnchanged(Listing.read(file), probed(name));
        if (!RELEASE.isEmpty()) {
            probed(name).write(file);
        }
        assertThat(Listing.read(file).sections())
                .as("types in %s", name)
                .containsAll(releasedApi.sections());
    }

    private static Listing probed(String name) throws IOException, InterruptedException {
        assertThat(probe.waitFor(RELEASE.isEmpty() ? 3 : 15, TimeUnit.MINUTES))
                .as("the probe finished")
                .isTrue();
        List<String> log = Files.readAllLines(offline.resolve("log"));
        assertThat(offline.resolve(name))
                .as("%s", String.join("\n", log.subList(Math.max(0, log.size() - 30), log.size())))
                .exists();
        return Listing.read(offline.resolve(name));
    }

    private static void assertRemains(String name, Listing observed) throws IOException {
        Path file = LISTINGS.resolve(name);
        assertThat(corrected(Listing.read(file)).missingFrom(observed))
                .as("released entries of %s that this build lacks or has changed", name)
                .isEmpty();
        if (!RELEASE.isEmpty()) {
            // An entry that a later release corrected stays as it was recorded.
            observed.addAll(Listing.read(file));
            observed.write(file);
        }
        assertThat(file).isNotEmptyFile();
    }

    /// Up to 0.5.0, the default mail was wider than a phone. All its other bytes must stay.
    private static Listing corrected(Listing released) {
        return RELEASE.matches("0\\.[1-5]\\.0")
                ? released
                : released.replacing(
                        "width: 600px; max-width: 600px;",
                        "width: 100%; max-width: 600px; word-break: break-word;");
    }
}
