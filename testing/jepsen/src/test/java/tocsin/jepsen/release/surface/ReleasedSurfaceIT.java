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
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// Everything that a release offered still exists, with the same defaults and payloads. Additions
/// pass. The README beside the listings explains how to record another release.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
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
                    "tocsin.reason.Description",
                    "lets an Event carry its typed detail without exposing internal types",
                    "tocsin.http.HttpSettings$Authorization$Signed",
                    "the cloud identity of a storage, in its released HttpSettings",
                    "tocsin.http.RequestSigner",
                    "the component of Signed",
                    "tocsin.http.RequestSigner$Session",
                    "the result of RequestSigner",
                    "tocsin.sns.SigV4",
                    "lets storages use the AWS credentials that are private to its package",
                    "tocsin.rules.QueryLanguage",
                    "the language of a storage, in its released settings",
                    "tocsin.rules.RuleGroupSpec$Extensions",
                    "the keys of vmalert, in the released group",
                    "tocsin.replica.MemoryMap",
                    "the map of LoneReplication and the test kit; an internal package would form a"
                            + " cycle");

    /// Released defaults that gave wrong results, each with the entry that must replace it. The
    /// upgrade guide lists them. Empty this when the release that corrects them is recorded.
    private static final Map<String, String> CORRECTED_DEFAULTS =
            Map.of(
"""
alertmanager = {"receivers":[{"name":"default"}],"route":{"group_by":["alertname"],"receiver":"default"}}\
""",
"""
alertmanager = {"receivers":[{"name":"default"}],"route":{"receiver":"default"}}\
""");

    @TempDir static Path offline;
    private static Build build;
    private static Process probe;

    @BeforeAll
    static void startProbe() throws IOException {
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
        added.removeAll(Listing.read(LISTINGS.resolve("java-api.txt")).sections());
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
        assertThat(Listing.read(file).missingFrom(observed, CORRECTED_DEFAULTS))
                .as("released entries of %s that this build lacks or has changed", name)
                .isEmpty();
        if (!RELEASE.isEmpty()) {
            observed.write(file);
        }
        assertThat(file).isNotEmptyFile();
    }
}
