package tocsin.server.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.TestMember;

/// A member that runs a repository's files, and the command that replays a change to them. Files
/// are texts by path.
final class Repository implements AutoCloseable {
  /// In the past, so that only rules raise alerts in it.
  static final Instant FROM = Instant.parse("2026-01-05T06:00:00Z");

  static final Instant TO = FROM.plus(Duration.ofHours(6));

  private final Path root;
  private final TestMember member;

  record Verdict(int status, String out, String err) {
    /// That of the comment.
    String firstLine() {
      return out.lines().findFirst().orElse(err);
    }
  }

  Repository(Path root, Map<String, String> files, String... flags) throws Exception {
    this.root = root;
    write(deployed(), files);
    var line = new ArrayList<>(List.of(flags));
    line.addAll(
        List.of(
            "--config.file=" + deployed().resolve("alertmanager.yml"),
            "--tocsin.config=" + deployed().resolve("tocsin.yml"),
            "--rules=" + deployed().resolve("rules/*.yml"),
            "--storage.path=" + root.resolve("data"),
            "--web.listen-address=127.0.0.1:0",
            "--cluster.listen-address="));
    member = TestMember.start(line);
    eventually(() -> api().get("/-/ready"));
  }

  Endpoint api() {
    return member.api();
  }

  Path deployed() {
    return root.resolve("deployed");
  }

  void deploy(Map<String, String> files) throws IOException {
    MoreFiles.deleteDirectoryContents(deployed(), RecursiveDeleteOption.ALLOW_INSECURE);
    write(deployed(), files);
    api().send("POST", "/-/reload", "");
  }

  Path checkOut(Map<String, String> files) throws IOException {
    Path folder = Files.createTempDirectory(root, "checkout");
    write(folder, files);
    return folder;
  }

  private static void write(Path folder, Map<String, String> files) throws IOException {
    for (var file : files.entrySet()) {
      Files.createDirectories(folder.resolve(file.getKey()).getParent());
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
  }

  /// The comment on a change.
  Verdict replay(Map<String, String> files, String... flags) throws IOException {
    return run(files, "--format=markdown", flags);
  }

  JsonNode report(Map<String, String> files) throws IOException {
    Verdict verdict = run(files, "--format=json");
    assertThat(verdict.status()).as(verdict.err()).isIn(0, 4);
    return new ObjectMapper().readTree(verdict.out());
  }

  Verdict run(Map<String, String> files, String format, String... flags) throws IOException {
    var line =
        new ArrayList<>(
            List.of(
                "replay",
                checkOut(files).toString(),
                "--alertmanager.url=" + api().url(),
                "--fail-on=lost",
                format));
    line.addAll(List.of(flags));
    if (line.stream().noneMatch(flag -> flag.startsWith("--from"))) {
      line.addAll(List.of("--from=" + FROM, "--to=" + TO));
    }
    return tocsin(line.toArray(String[]::new));
  }

  static Verdict tocsin(String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var streams =
        new Streams(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
    int status = Cli.runIsolated(streams, arguments);
    return new Verdict(status, out.toString(UTF_8), err.toString(UTF_8));
  }

  /// An expression that has a result between two minutes of the range.
  static String between(int from, int until) {
    return "vector(time()) > %d < %d"
        .formatted(FROM.getEpochSecond() + 60L * from, FROM.getEpochSecond() + 60L * until);
  }

  @Override
  public void close() {
    member.close();
  }
}
