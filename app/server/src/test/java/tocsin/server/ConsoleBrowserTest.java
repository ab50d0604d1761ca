package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// Runs `app/web-ui/src/test/browser/tests.js`, which starts one member from this class path and
/// one Chromium.
@Tag("browser")
class ConsoleBrowserTest {
    @Test
    void everyTaskWorksInChromium(@TempDir Path folder) throws Exception {
        Path report = folder.resolve("report.txt");
        var builder =
                new ProcessBuilder(System.getProperty("tocsin.root") + "/tools/browser", "tests")
                        .redirectErrorStream(true)
                        .redirectOutput(report.toFile());
        builder.environment().put("TOCSIN_COMMAND", String.join("\n", MainProcess.command()));
        Process tests = builder.start();
        try {
            boolean finished = tests.waitFor(10, TimeUnit.MINUTES);
            System.out.println(Files.readString(report));
            assertThat(finished && tests.exitValue() == 0)
                    .as("%s", Files.readString(report))
                    .isTrue();
        } finally {
            tests.descendants().forEach(ProcessHandle::destroyForcibly);
            tests.destroyForcibly();
        }
    }
}
