package tocsin.server;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Scripts;

/// Runs `app/web-ui/src/test/browser/tests.js`, which starts one member from this class path and
/// one Chromium.
@Tag("browser")
class ConsoleBrowserTest {
  @Test
  void everyTaskWorksInChromium(@TempDir Path folder) throws Exception {
    Scripts.run(
        folder,
        Map.of("TOCSIN_COMMAND", String.join("\n", MainProcess.command())),
        "browser",
        "tests");
  }
}
