package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;

/// Everything that a release offered still exists, with the same defaults and payloads. Additions
/// pass. The README beside the listings explains how to record another release.
@Tag("release")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Jvms(4)
class ReleasedSurfaceIT {
  private static final Path LISTINGS =
      Path.of(
          System.getProperty("tocsin.root"), "testing/jepsen/src/test/resources/released-surface");
  private static final String RELEASE = System.getProperty("tocsin.surface.record", "");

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
            build.root().resolve("deploy/helm/tocsin"), directory.resolve("values.json"));
    Listing values = chart.observe(LISTINGS.resolve("marked-values.yaml"));
    assertRemains("chart-values.txt", values);
    if (!RELEASE.isEmpty()) {
      assertThat(chart.unlisted(values)).as("values to add to marked-values.yaml").isEmpty();
    }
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
    assertThat(Listing.read(file).missingFrom(observed))
        .as("released entries of %s that this build lacks or has changed", name)
        .isEmpty();
    if (!RELEASE.isEmpty()) {
      observed.write(file);
    }
    assertThat(file).isNotEmptyFile();
  }
}
