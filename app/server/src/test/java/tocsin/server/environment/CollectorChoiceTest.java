package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The launcher chooses the collector for the heap that the JVM really gets, and for the work.
class CollectorChoiceTest {
  private static final String SCRIPT =
      """
      . tools/collector.sh
      choose_collector 25 "$1"
      exec "$0" @tools/jvm.options $collector $TOCSIN_JAVA_OPTS -XX:+PrintFlagsFinal -version
      """;

  @TempDir private Path data;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Xmx1g",
        "-Xmx2048m",
        "-XX:MaxHeapSize=3g",
        "-XX:MaxRAM=4g",
        "-XX:MaxRAM=16g",
        "-XX:MaxRAM=4g -XX:MaxRAMPercentage=75.0"
      })
  void aFirstRunUsesG1ForAChosenHeapFromTwoGibibytes(String options) throws Exception {
    assertG1IfTheHeapIsLarge(flags(options));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-Xmx8g"})
  void aMemberWithLittleDataUsesTheSerialCollector(String options) throws Exception {
    runWithHeapInUse(120);
    assertThat(flag(flags(options), "UseSerialGC")).isEqualTo("true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-Xmx1g", "-Xmx8g"})
  void muchDataCountsEvenAfterAShortRunWithLittle(String options) throws Exception {
    runWithHeapInUse(900);
    runWithHeapInUse(30);
    assertG1IfTheHeapIsLarge(flags(options));
  }

  @Test
  void anUpgradeKeepsG1() throws Exception {
    Files.writeString(data.resolve("alive"), "2026-03-02T09:40:05Z\n");
    assertG1IfTheHeapIsLarge(flags(""));
  }

  private void runWithHeapInUse(long mib) throws Exception {
    LastAliveMarker.begin(data, () -> mib << 20).close();
  }

  private static void assertG1IfTheHeapIsLarge(String flags) {
    boolean isLarge = Long.parseLong(flag(flags, "MaxHeapSize")) >= 2L << 30;
    assertThat(flag(flags, "UseG1GC")).isEqualTo(Boolean.toString(isLarge));
  }

  private String flags(String options) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var builder =
        new ProcessBuilder("sh", "-eu", "-c", SCRIPT, java, data.toString())
            .directory(Path.of(System.getProperty("tocsin.root")).toFile())
            .redirectErrorStream(true);
    builder.environment().put("TOCSIN_JAVA_OPTS", options);
    Process process = builder.start();
    String flags = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(flags).isZero();
    return flags;
  }

  private static String flag(String flags, String name) {
    Matcher value = Pattern.compile(" " + name + " += (\\w+)").matcher(flags);
    assertThat(value.find()).as(name).isTrue();
    return value.group(1);
  }
}
