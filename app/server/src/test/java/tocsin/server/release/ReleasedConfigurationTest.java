package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static tocsin.server.release.BacklogFixtureGenerator.INVALID;
import static tocsin.server.release.BacklogFixtureGenerator.TEAM_ROUTES;
import static tocsin.server.release.BacklogFixtureGenerator.TEAM_RULES;
import static tocsin.server.release.BacklogFixtureGenerator.storedGroup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.mesh.Mesh;
import tocsin.server.configs.Content;
import tocsin.server.configs.HistorySchema;
import tocsin.server.release.DataFixture.BacklogSource;
import tocsin.server.shadow.rules.ComparisonEntry;
import tocsin.server.shadow.rules.ComparisonResult;
import tocsin.server.shadow.rules.ComparisonSchema;

/// The stored configuration, the teams' files and the shadow report that [BacklogFixtureGenerator]
/// left.
final class ReleasedConfigurationTest {
  private static final String CONFIG = "/api/tocsin/v1/config";
  private static final String TEAMS =
      """
      scopes:
        label: namespace
        teams:
          shop: {rule_files: [shop/rules.yml], route_files: [shop/routes.yml]}
      """;

  @TempDir private Path folder;

  /// Runs on the system clock, so it leaves out the deleted group, which expires.
  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void isInForceWithItsVersionsAfterAStart(BacklogSource source) throws Exception {
    DataFixture fixture = DataFixture.extract(source, folder);
    // A backup has no configuration files, and so no copies of them.
    boolean hasTeamFiles = source.name().startsWith("DIRECTORY");
    if (hasTeamFiles) {
      breakTeamFile(fixture, "shop/rules.yml", TEAM_RULES);
      breakTeamFile(fixture, "shop/routes.yml", TEAM_ROUTES);
    }
    try (var member = new InProcessMember()) {
      member.start(
          fixture.data(),
          hasTeamFiles ? TEAMS : "scopes: {label: namespace}\n",
          "--web.enable-config-api");
      member.await("/api/v1/rules", "api://bank/hosts");

      assertVersions(member);
      assertThat(json(member.get("/api/v1/rules")).findValuesAsText("query"))
          .contains("used_ratio > 0.8")
          .anyMatch(query -> query.endsWith("> 0.6"))
          .noneMatch(query -> query.endsWith("> 0.7") || query.endsWith("> 0.9"));
      assertThat(member.get("/api/v2/receivers"))
          .contains("bank/second")
          .doesNotContain("bank/first");
      if (hasTeamFiles) {
        assertThat(member.get("/api/v1/rules")).contains("shop_orders");
        assertThat(member.get("/api/v2/receivers")).contains("shop/routes/chat");
      }
    }
  }

  private static void assertVersions(InProcessMember member) throws IOException {
    String disks = CONFIG + "/rules/versions?namespace=hosts&group=disks";
    assertThat(json(member.get(disks)).findValuesAsText("text"))
        .containsExactly(storedGroup("disks", "0.8"), storedGroup("disks", "0.9"));
    JsonNode routes = json(member.get(CONFIG + "/alertmanager/versions", "bank"));
    assertThat(routes.findValuesAsText("text"))
        .satisfiesExactly(
            text -> assertThat(text).contains("receiver: second"),
            text -> assertThat(text).contains("receiver: first"));
    assertThat(routes.findValuesAsText("title.tmpl"))
        .containsExactly(
            "{{ define \"title\" }}second{{ end }}", "{{ define \"title\" }}first{{ end }}");
  }

  /// Writes an invalid file of a team. The release's copy of its last valid text is named after the
  /// file's absolute path, so it is renamed for this test's folder.
  private void breakTeamFile(DataFixture fixture, String name, String lastValid)
      throws IOException {
    Path copy = copyOf(fixture, fixture.directory().resolve(name));
    assertThat(copy).hasContent(lastValid);
    Path file = folder.resolve(name);
    Files.move(copy, copyOf(fixture, file));
    Files.createDirectories(file.getParent());
    Files.writeString(file, INVALID);
  }

  private static Path copyOf(DataFixture fixture, Path file) {
    UUID name = UUID.nameUUIDFromBytes(file.toString().getBytes(StandardCharsets.UTF_8));
    return fixture.data().resolve("team-files").resolve(name + ".yml");
  }

  @ParameterizedTest
  @EnumSource
  void aDeletedGroupKeepsItsEarlierVersion(BacklogSource source) throws IOException {
    var versions = new ArrayList<List<String>>();
    Mesh.read(
        DataFixture.extract(source, folder).data().resolve("state/configs"),
        HistorySchema.MAP,
        (key, history) -> {
          if (key.group().equals("deleted")) {
            versions.add(
                history.versions().stream()
                    .map(each -> each.content().map(Content::text).orElse(""))
                    .toList());
          }
        });
    assertThat(versions).containsExactly(List.of("", storedGroup("deleted", "0.7")));
  }

  @ParameterizedTest
  @EnumSource
  void theShadowReportHasItsDifference(BacklogSource source) throws IOException {
    var entries = new ArrayList<ComparisonEntry>();
    Mesh.read(
        DataFixture.extract(source, folder).data().resolve("state/shadow-rules"),
        ComparisonSchema.MAP,
        (_, entry) -> entries.add(entry));
    assertThat(entries)
        .hasAtLeastOneElementOfType(ComparisonEntry.Round.class)
        .filteredOn(ComparisonEntry.Rule.class::isInstance)
        .map(ComparisonEntry.Rule.class::cast)
        .singleElement()
        .satisfies(rule -> {
          assertThat(rule.name())
              .isEqualTo(new ComparisonEntry.Name("moving.yml", "moving", "moved", false));
          assertThat(rule.mode()).isEqualTo(ComparisonEntry.Mode.SHADOW);
          assertThat(rule.findings())
              .extracting(ComparisonResult::subject, ComparisonResult::result)
              .contains(tuple(ComparisonResult.Subject.RULE, ComparisonResult.Result.DIFFERENT));
        });
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }
}
