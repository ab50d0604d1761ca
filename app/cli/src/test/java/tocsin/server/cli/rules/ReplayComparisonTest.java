package tocsin.server.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.CliRun;

class ReplayComparisonTest {
  private static final String RULES = "groups: [{name: g, rules: [{alert: %s, expr: %s}]}]";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"minute() < 10, No change", "minute() < 20, Different timing"})
  void movingRulesToAnotherFolderIsNoChange(String expression, String verdict) throws IOException {
    write("old/a.yml", RULES.formatted("A", "minute() < 10"));
    write("old/b.yml", RULES.formatted("B", "minute() > 30"));
    write("new/a.yml", RULES.formatted("A", expression));
    write("new/b.yml", RULES.formatted("B", "minute() > 30"));
    write(
        "alertmanager.yml",
        "{route: {receiver: r}, receivers: [{name: r, webhook_configs: [{url:"
            + " 'http://127.0.0.1:1/'}]}]}");

    CliRun run =
        CliRun.of(
            "replay",
            "--data=" + Files.createDirectory(folder.resolve("data")),
            "--from=2026-01-05T00:25:00Z",
            "--to=2026-01-05T05:25:00Z",
            "--rules=" + folder + "/new/*.yml",
            "--before.rules=" + folder + "/old/*.yml",
            "--config.file=" + folder.resolve("alertmanager.yml"));

    assertThat(run.out()).as(run.err()).contains(verdict);
  }

  @Test
  void countsHowOftenEachPersonIsWokenAtNight() throws IOException {
    write("a.yml", RULES.formatted("A", "minute() > 30"));
    write(
        "alertmanager.yml",
        """
        route: {receiver: pager}
        receivers:
        - {name: pager}
        - {name: ana-phone, webhook_configs: &hook [{url: 'http://127.0.0.1:1/'}]}
        - {name: ben-phone, webhook_configs: *hook}
        - {name: chat, webhook_configs: *hook}
        """);
    write(
        "tocsin.yml",
        """
        on_call:
          people:
            ana: {notify: [{receiver: ana-phone}, {receiver: chat}]}
            ben: {notify: [{receiver: ben-phone}, {receiver: chat}]}
          schedules:
            db: {fallback: chat, rotations: [{people: [ana, ben], start: '2026-01-04T05:15', length: 1d}]}
        outbox: {receivers: {pager: {escalations: [{schedule: db, after: 0s}]}}}
        """);

    CliRun run =
        CliRun.of(
            "replay",
            "--data=" + Files.createDirectory(folder.resolve("data")),
            "--from=2026-01-05T03:25:00Z",
            "--to=2026-01-05T08:25:00Z",
            "--rules=" + folder.resolve("a.yml"),
            "--tocsin.config=" + folder.resolve("tocsin.yml"),
            "--config.file=" + folder.resolve("alertmanager.yml"));

    assertThat(run.out().lines().filter(line -> line.startsWith("  person")))
        .as(run.err())
        .containsExactly(
            "  person ben: 3 notifications, 1 at night",
            "  person ana: 2 notifications, 2 at night");
  }

  @Test
  void followsThePromqlFeaturesThatItIsGiven() throws IOException {
    write("a.yml", RULES.formatted("Sorted", "\"sort_by_label(minute() > 30, 'a')\""));

    CliRun run =
        CliRun.of(
            "replay",
            "--enable-feature=promql-experimental-functions",
            "--data=" + Files.createDirectory(folder.resolve("data")),
            "--from=2026-01-05T03:25:00Z",
            "--to=2026-01-05T04:25:00Z",
            "--rules=" + folder.resolve("a.yml"),
            "--strict");

    assertThat(run.err()).doesNotContain("sort_by_label");
    assertThat(run.out()).contains("Sorted").doesNotContain("sort_by_label");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }
}
