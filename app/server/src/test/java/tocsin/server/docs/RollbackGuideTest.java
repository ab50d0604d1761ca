package tocsin.server.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.config.settings.Settings;
import tocsin.server.files.FileSchemas;
import tocsin.server.fixture.Installation;
import tocsin.server.reload.RollbackWarnings;
import tocsin.testkit.Await;
import tocsin.yaml.Problems;

/// The guide to a rollback has a table that says what becomes of each section of `tocsin.yml`, and
/// quotes the warnings of `tocsin export`.
final class RollbackGuideTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[^|]*)\\|[^|]*\\|([^|]*)\\|$");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final int SECTIONS = 1;
  private static final int WARNINGS = 2;

  @Test
  void everySectionHasARow() throws IOException {
    List<String> sections =
        new ObjectMapper()
                .readTree(FileSchemas.of("tocsin").orElseThrow())
                .get("properties")
                .properties()
                .stream()
                .map(Map.Entry::getKey)
                .filter(RollbackGuideTest::isSection)
                .toList();

    assertThat(sections).contains("event_senders");
    assertThat(column(SECTIONS)).containsExactlyInAnyOrderElementsOf(sections);
  }

  @Test
  @Tag("long")
  void aMemberRecordsTheQuotedWarnings(@TempDir Path folder) throws Exception {
    Path settings =
        Files.writeString(
            folder.resolve("own.yml"),
            """
            outbox: {receivers: {pager: {escalations: [{receiver: lead, after: 5m}]}}}
            on_call: {heartbeats: {backup: {timeout: 25h}}}
            event_senders: {uptime: {routing_key: 0123456789abcdef0123456789abcdef}}
            """);
    try (var site = new Installation(folder)) {
      Files.writeString(
          folder.resolve("alertmanager.yml"),
          """
          route: {receiver: pager}
          receivers:
            - {name: pager, webhook_configs: [{url: '%1$s'}]}
            - {name: lead, webhook_configs: [{url: '%1$s'}]}
          """
              .formatted(site.receiverUrl()));
      var _ = site.tocsin("data", "--tocsin.config=" + settings);
      var warnings = new RollbackWarnings(folder.resolve("data"));
      Await.until("the warnings are stored", () -> !warnings.read().isEmpty());

      assertThat(column(WARNINGS)).hasSameSizeAs(warnings.read());
      assertThat(String.join("\n", warnings.read())).contains(column(WARNINGS));
    }
  }

  /// The schema also lists the keys of `evaluation` at the top, where the reader refuses them.
  private static boolean isSection(String key) {
    var problems = new Problems();
    var _ = Settings.read(Path.of("tocsin.yml"), key + ":", problems);
    return problems.report().isEmpty();
  }

  /// The code spans in one column of the table.
  private static List<String> column(int column) {
    String table =
        Manual.prose(Manual.ROOT.resolve("docs/guides/rollback.md"))
            .split("### What ends with tocsin.yml", 2)[1]
            .split("\n#", 2)[0];
    return ROW.matcher(table)
        .results()
        .flatMap(row -> CODE.matcher(row.group(column)).results())
        .map(code -> code.group(1))
        .toList();
  }
}
