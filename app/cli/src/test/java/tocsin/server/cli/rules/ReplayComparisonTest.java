package tocsin.server.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.server.cli.CliRun;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class ReplayComparisonTest {
    private static final String RULES = "groups: [{name: g, rules: [{alert: %s, expr: %s}]}]";

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({"minute() < 10, No change", "minute() < 20, Different timing"})
    void movingRulesToAnotherFolderIsNoChange(String expression, String verdict)
            throws IOException {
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

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }
}
