package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Unused transitive dependencies are not shipped. The test class path contains the whole
/// distribution, so a library that is absent here is absent there. `MainJobIT` runs a cluster
/// without them.
class DistributionTest {
  private static final List<String> CLASS_PATH =
      Arrays.asList(
          System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
              .split(File.pathSeparator, -1));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.springframework.boot.SpringApplication",
        "org.springframework.context.ApplicationContext",
        "org.springframework.core.env.Environment",
        "kotlin.Unit",
        "kotlin.jvm.internal.Intrinsics",
        "org.camunda.bpm.model.xml.Model",
        "io.camunda.zeebe.model.bpmn.Bpmn",
        "io.camunda.zeebe.journal.Journal",
        "io.camunda.zeebe.util.SemanticVersion",
        "io.grpc.Channel",
        "org.apache.logging.log4j.core.Logger"
      })
  void isNotShipped(String type) {
    assertThat(getClass().getClassLoader().getResource(type.replace('.', '/') + ".class")).isNull();
  }

  @Test
  void noBannedLibraryIsOnTheClassPath() {
    assertThat(CLASS_PATH)
        .map(entry -> new File(entry).getName().toLowerCase(Locale.ROOT))
        .hasSizeGreaterThan(50)
        .noneMatch(name -> name.startsWith("spring-") || name.startsWith("kotlin-"))
        .noneMatch(name -> name.contains("bpmn") || name.startsWith("camunda-"));
  }

  @Test
  void onlyTheOpenSourceAtomixLibrariesShip() {
    assertThat(CLASS_PATH)
        .map(entry -> new File(entry).getName())
        .filteredOn(name -> name.startsWith("zeebe-"))
        .allMatch(name -> name.matches("zeebe-(atomix-cluster|atomix-utils)-[0-9.]+\\.jar"))
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HdrHistogram",
        "LatencyUtils",
        "agrona",
        "argparse4j",
        "commons-text",
        "dropwizard-configuration",
        "jcl-over-slf4j",
        "jna-jpms",
        "kryo",
        "listenablefuture",
        "metrics-jmx",
        "micrometer-observation",
        "netty-codec",
        "netty-codec-compression",
        "netty-codec-dns",
        "netty-codec-marshalling",
        "netty-codec-protobuf",
        "netty-resolver-dns",
        "netty-transport-classes-epoll"
      })
  void unusedLibraryIsExcluded(String artifact) {
    assertThat(CLASS_PATH)
        .map(entry -> new File(entry).getName())
        .noneMatch(name -> name.matches(artifact + "-[0-9].*"));
  }
}
