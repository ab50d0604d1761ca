package tocsin.server.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.Streams;

final class ManifestFindingsTest {
  @Test
  void anErrorInTheServersFileIsReportedThere(@TempDir Path folder) throws IOException {
    Path manifest = Files.writeString(folder.resolve("map.yml"), "{apiVersion: v1, kind: Service}");
    Path routing =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            "receivers: [{name: a}]\nroute: {receiver: a, group_wait: soon}");
    var nowhere = new PrintStream(OutputStream.nullOutputStream());
    var globals =
        new Globals(new Streams(InputStream.nullInputStream(), nowhere, nowhere), Optional.empty());

    assertThat(new ManifestFindings().check(globals, manifest, Optional.of(routing)))
        .extracting(Finding::file, Finding::line)
        .containsExactly(tuple(routing.toString(), 2));
  }
}
