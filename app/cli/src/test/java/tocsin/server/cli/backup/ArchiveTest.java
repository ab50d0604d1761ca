package tocsin.server.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.CliRun;

class ArchiveTest {
  @TempDir Path root;

  private Path archive(String name, boolean finished) throws IOException {
    Path file = root.resolve("backup.zip");
    try (var writer = new ArchiveWriter(Files.newOutputStream(file))) {
      writer.addText(name, "contents");
      if (finished) {
        writer.finish(Instant.EPOCH, Instant.EPOCH, false, List.of());
      }
    }
    return file;
  }

  private CliRun restore(Path archive) {
    return CliRun.of("restore", archive.toString(), "--storage.path=" + root.resolve("data"));
  }

  @Test
  void restoresIntoAFreshVolumeButNeverOverData() throws IOException {
    Files.createDirectories(root.resolve("data/lost+found"));
    assertThat(restore(archive("state/a/1.log", true)).out())
        .contains("Restored", "without samples");
    assertThat(restore(archive("state/b/1.log", true)).err()).contains("already contains data");
    assertThat(root.resolve("data/state/a/1.log")).hasContent("contents");
    assertThat(root.resolve("data/state/b")).doesNotExist();
  }

  @Test
  void aDamagedOrUnfinishedArchiveRestoresNothing() throws IOException {
    String name = "state/a/1.log";
    assertThat(restore(archive(name, false)).err()).contains("manifest.json is missing");
    Path file = archive(name, true);
    byte[] bytes = Files.readAllBytes(file);
    assertThat(restore(Files.write(file, Arrays.copyOf(bytes, bytes.length / 2))).err())
        .contains("damaged");
    int firstContents = ZipFile.LOCHDR + name.length();
    bytes[firstContents + 2] ^= 1;
    assertThat(restore(Files.write(file, bytes)).err()).contains("wrong checksum");
    assertThat(root.resolve("data").toFile().list()).containsExactly("lock");
  }

  @Test
  void anArchiveThatIsLargerThanTheDiskRestoresNothing() throws IOException {
    Path file = archive("state/a/1.log", true);
    assertThatThrownBy(
            () -> ArchiveReader.extract(file, root.resolve("small"), "contents".length() - 1))
        .hasMessageContaining("does not fit into the 7 bytes");
    assertThat(root.resolve("small")).doesNotExist();
  }

  @Test
  void pathsCannotLeaveTheDirectory() throws IOException {
    assertThat(restore(archive("state/../../../outside", true)).err()).contains("unexpected path");
    assertThat(root.resolve("outside")).doesNotExist();
  }

  /// Runs a backup against a member that responds to the request for samples with an archive that
  /// lacks something, or with an error if nothing is given.
  private CliRun backUp(Path target, String... missing) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          boolean samples = exchange.getRequestURI().toString().endsWith("samples=true");
          if (samples && missing.length == 0) {
            exchange.sendResponseHeaders(500, 0);
            exchange.getResponseBody().write("No space left on device".getBytes(UTF_8));
          } else {
            exchange.sendResponseHeaders(200, 0);
            try (var writer = new ArchiveWriter(exchange.getResponseBody())) {
              writer.addText("state/a/1.log", "contents");
              writer.finish(
                  Instant.EPOCH, Instant.EPOCH, samples, samples ? List.of(missing) : List.of());
            }
          }
          exchange.close();
        });
    server.start();
    try {
      return CliRun.of(
          "backup",
          target.toString(),
          "--force",
          "--alertmanager.url=http://127.0.0.1:" + server.getAddress().getPort());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aFailureOfTheSamplesIsReportedAndDoesNotCostTheRest() throws IOException {
    Path file = root.resolve("backup.zip");

    CliRun run = backUp(file);

    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("is incomplete", "No space left", "--no-samples");
    assertThat(root.toFile().list()).containsExactly("backup.zip");
    assertThat(restore(file).out()).contains("Restored", "without samples");
  }

  @Test
  void anIncompleteArchiveIsAFailureButCanBeRestored() throws IOException {
    Path file = root.resolve("backup.zip");

    CliRun run = backUp(file, "samples of the damaged block X");

    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("is incomplete", "damaged block X");
    assertThat(CliRun.of("restore", file.toString(), "--dry-run").status()).isEqualTo(1);
    CliRun restored = restore(file);
    assertThat(restored.status()).isZero();
    assertThat(restored.err()).contains("damaged block X");
  }

  @Test
  void aFailedBackupKeepsThePreviousOne() throws IOException {
    Path previous = Files.writeString(root.resolve("backup.zip"), "previous");
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write("PK".getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    try {
      String url = "--alertmanager.url=http://127.0.0.1:" + server.getAddress().getPort();
      assertThat(CliRun.of("backup", previous.toString(), url).err()).contains("use --force");
      assertThat(CliRun.of("backup", previous.toString(), url, "--force").err())
          .contains("incomplete");
    } finally {
      server.stop(0);
    }
    assertThat(previous).hasContent("previous");
    assertThat(root.toFile().list()).containsExactly("backup.zip");
  }
}
