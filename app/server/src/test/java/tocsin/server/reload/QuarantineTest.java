package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Problems;

class QuarantineTest {
  private static final ExpressionSyntax SYNTAX = text -> Parser.parse(text, ParserOptions.SERVER);
  private static final String GOOD = "groups: [{name: %s, rules: [{record: r, expr: x}]}]";
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path folder;
  private Quarantine quarantine;
  private boolean wholeFiles = true;

  @BeforeEach
  void start() {
    quarantine = new Quarantine(folder.resolve("kept"), InstantSource.fixed(NOW));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private List<String> groups() {
    return quarantine
        .read(List.of(folder + "/*.yml"), List.of(), SYNTAX, wholeFiles, new Problems())
        .stream()
        .map(RuleGroupSpec::name)
        .toList();
  }

  @Test
  void anInvalidFileKeepsItsLastValidVersionWhileOthersChange() throws Exception {
    write("a.yml", GOOD.formatted("a"));
    write("b.yml", GOOD.formatted("b"));
    assertThat(groups()).containsExactly("a", "b");
    write("a.yml", "groups: [{name: a2, rules: [{record: r, expr: 'sum('}]}]");
    write("b.yml", GOOD.formatted("b2"));
    assertThat(groups()).containsExactly("a", "b2");
    assertThat(quarantine.quarantined())
        .singleElement()
        .satisfies(file -> {
          assertThat(file.lastGoodRuns()).isTrue();
          assertThat(file.since()).isEqualTo(NOW);
          assertThat(file.reason()).contains("a.yml:1").contains("unclosed left");
        });
    start();
    assertThat(groups()).as("after a restart").containsExactly("a", "b2");
    write("a.yml", GOOD.formatted("a3"));
    assertThat(groups()).containsExactly("a3", "b2");
    assertThat(quarantine.quarantined()).isEmpty();
  }

  @Test
  void aFileThatWasNeverValidIsNotRun() throws Exception {
    write("a.yml", "groups: [{name: '', rules: []}]");
    assertThat(groups()).isEmpty();
    assertThat(quarantine.quarantined().getFirst().lastGoodRuns()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMistakeInALaterDocumentStopsNoGroup(boolean quarantines) throws Exception {
    wholeFiles = quarantines;
    write("a.yml", GOOD.formatted("a") + "\n---\n" + GOOD.formatted("b"));
    assertThat(groups()).containsExactly("a", "b");

    write(
        "a.yml",
        GOOD.formatted("a") + "\n---\n" + GOOD.formatted("[b") + "\n---\n" + GOOD.formatted("c"));
    assertThat(groups()).containsExactly("a", "c", "b");
    start();
    assertThat(groups()).as("after a restart").containsExactly("a", "c", "b");
    assertThat(quarantine.alarming()).isOne();

    write("a.yml", GOOD.formatted("a"));
    assertThat(groups()).containsExactly("a");
    assertThat(quarantine.quarantined()).isEmpty();
  }

  @Test
  void aDocumentThatNeverRanIsReportedAndKeepsNoRenamedGroup() throws Exception {
    wholeFiles = false;
    String invalid = "\n---\ngroups: [{name: b, rules: [{alert: B, expr: 'sum('}]}]";
    write("a.yml", GOOD.formatted("a") + invalid);
    assertThat(groups()).containsExactly("a");

    write("a.yml", GOOD.formatted("renamed") + invalid);
    assertThat(groups()).containsExactly("renamed");
    assertThat(quarantine.quarantined().getFirst().message())
        .contains("only its valid part", "a.yml:3");
    assertThat(quarantine.alarming()).isZero();
  }
}
