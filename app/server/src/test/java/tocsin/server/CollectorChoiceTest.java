package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The launcher chooses the collector for the heap that the JVM really gets.
class CollectorChoiceTest {
    private static final String SCRIPT =
            """
            . tools/collector.sh
            choose_collector 25
            exec "$0" @tools/jvm.options $collector $TOCSIN_JAVA_OPTS -XX:+PrintFlagsFinal -version
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-Xmx1g",
                "-Xmx2048m",
                "-XX:MaxHeapSize=3g",
                "-XX:MaxRAM=4g",
                "-XX:MaxRAM=16g",
                "-XX:MaxRAM=4g -XX:MaxRAMPercentage=75.0"
            })
    void heapsFromTwoGibibytesUseG1(String options) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder =
                new ProcessBuilder("sh", "-eu", "-c", SCRIPT, java)
                        .directory(Path.of(System.getProperty("tocsin.root")).toFile())
                        .redirectErrorStream(true);
        builder.environment().put("TOCSIN_JAVA_OPTS", options);
        Process process = builder.start();
        String flags = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(flags).isZero();
        boolean isLarge = Long.parseLong(flag(flags, "MaxHeapSize")) >= 2L << 30;
        assertThat(flag(flags, "UseG1GC")).isEqualTo(Boolean.toString(isLarge));
    }

    private static String flag(String flags, String name) {
        Matcher value = Pattern.compile(" " + name + " += (\\w+)").matcher(flags);
        assertThat(value.find()).as(name).isTrue();
        return value.group(1);
    }
}
