package tocsin.server.adapters;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.kubernetes.ObjectDirectory;

/// The console's warning that teams have no authentication.
final class OpenTeamsTest {
  private static final String WARNING = "can silence any team";

  @TempDir private Path root;

  private String statusPage(String tocsin, String web) throws Exception {
    var objects = new ObjectDirectory(root.resolve("objects"));
    objects.write(new ObjectDirectory.Snapshot(List.of(), List.of(), List.of(), false, 0));
    try (var site = new Installation(root)) {
      Endpoint member =
          site.tocsin(
              "data",
              "--kubernetes.directory=" + objects.path(),
              "--tocsin.config=" + Files.writeString(root.resolve("tocsin.yml"), tocsin),
              "--web.config.file=" + Files.writeString(root.resolve("web.yml"), web));
      return member.get("/status");
    }
  }

  @Test
  @Tag("long")
  void onlyTeamsCauseTheWarning() throws Exception {
    assertThat(statusPage("scopes: {label: namespace}", "{}")).contains(WARNING);
    assertThat(statusPage("{}", "{}")).doesNotContain(WARNING);
  }

  @Test
  void aMemberOnLoopbackIsNotOpenToOthers() {
    assertThat(isOpen("--web.listen-address=:9093")).isTrue();
    assertThat(isOpen("--web.listen-address=127.0.0.1:9093")).isFalse();
  }

  private static boolean isOpen(String flag) {
    var request = (CommandLineReader.Request.Serve) CommandLineReader.read(flag);
    return request.options().isOpenToOthers();
  }
}
