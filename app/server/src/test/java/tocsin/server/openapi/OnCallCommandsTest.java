package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.TestMember;

@Tag("long")
final class OnCallCommandsTest {
  @AutoClose private final ExampleMember member = new ExampleMember();
  @TempDir private Path folder;

  private String run(String line) {
    return execute(
        Stream.concat(
                Stream.of(line.split(" ")),
                Stream.of(
                    "--alertmanager.url=" + member.address(),
                    "--http.config.file=" + folder.resolve("http.yml")))
            .toArray(String[]::new));
  }

  private static String execute(String... arguments) {
    var out = new ByteArrayOutputStream();
    var print = new PrintStream(out, true, StandardCharsets.UTF_8);
    Cli.runIsolated(new Streams(InputStream.nullInputStream(), print, print), arguments);
    return out.toString(StandardCharsets.UTF_8).replaceAll(" +", " ").strip();
  }

  @Test
  void checksAndTestsFollowTheStepsOfAReceiver() throws Exception {
    Path routes =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route: {receiver: pager, routes: [{matchers: [alertname=Lost], receiver: empty}]}
            receivers:
              - name: pager
              - name: empty
              - {name: lead, webhook_configs: [{url: 'http://127.0.0.1:1/'}]}
            """);
    Path own =
        Files.writeString(
            folder.resolve("tocsin.yml"),
            "outbox: {receivers: {pager: {escalations: [{receiver: lead, after:" + " 0s}]}}}");
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            "groups: [{name: g, rules: [{alert: Paged, expr: vector(1)}, {alert: Lost,"
                + " expr: vector(2)}]}]");
    try (var server =
        TestMember.start(
            "--config.file=" + routes,
            "--tocsin.config=" + own,
            "--storage.path=" + folder.resolve("data"),
            "--web.listen-address=127.0.0.1:0",
            "--cluster.listen-address=")) {
      String url = server.api().url();
      assertThat(
              execute("check", "rules", "--url=" + url, rules.toString())
                  .lines()
                  .filter(line -> line.contains("reach no integration")))
          .singleElement()
          .asString()
          .contains("Lost");
      assertThat(execute("receiver", "test", "pager", "--alertmanager.url=" + url))
          .contains("0s lead a step of pager names it");
    }
  }

  @Test
  void anOverrideChangesWhoIsOnCallUntilItIsEnded() throws Exception {
    member.start(folder);
    Files.writeString(
        folder.resolve("http.yml"), "authorization: {credentials: editor-0123456789}");
    String show = "on-call --at=2090-01-03T00:00:00+01:00";
    String before = run(show);
    assertThat(before).containsPattern("database (ana|ben) 2090-01-09T09:00:00Z (ana|ben)");
    String created =
        run(
            "on-call override database --add=ana --start=2090-01-01T00:00:00Z"
                + " --end=31d -c Trip");
    String id = created.lines().findFirst().orElseThrow();
    assertThat(created).contains("database: ben and ana instead of ben from 2090-01-01T00:00:00Z");
    assertThat(run("on-call away zoe --end=1w")).contains("\"zoe\" is in no schedule");
    assertThat(run("on-call overrides database"))
        .contains(id + " ana 2090-01-01T00:00:00Z 2090-02-01T00:00:00Z editor Trip");
    assertThat(run("on-call shifts database --since=2090-01-01T00:00:00Z"))
        .contains("override", "rotation");
    assertThat(run("on-call end-override database " + id)).isEmpty();
    assertThat(run(show)).isEqualTo(before);
    assertThat(run("on-call end-override database " + id))
        .startsWith("tocsin: error:")
        .contains("404");
    assertThat(run("on-call heartbeats")).contains("backup waiting");
  }
}
