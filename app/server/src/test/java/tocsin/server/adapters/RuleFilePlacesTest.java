package tocsin.server.adapters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RuleFilePlacesTest {
  private static final Map<String, Set<String>> TEAMS =
      Map.of("/etc/teams/shop/rules.yml", Set.of("shop"), "/etc/teams/db/rules.yml", Set.of("db"));

  @Test
  void aNewTeamsFileReplacesNoOtherAndAMissingOneIsNoticed() {
    var places =
        new RuleFilePlaces(
            Map.of("teams/shop/rules.yml", Set.of("shop"), "teams/pay/rules.yml", Set.of("db")),
            TEAMS);

    assertThat(places.loadedAs("teams/shop/rules.yml")).contains("/etc/teams/shop/rules.yml");
    assertThat(places.loadedAs("teams/pay/rules.yml")).isEmpty();
    assertThat(places.places("teams/pay/rules.yml")).containsExactly("/etc/teams/pay/rules.yml");
    assertThat(places.missing()).containsExactly("/etc/teams/db/rules.yml");
  }

  @Test
  void foldersThatTheServerHasFlattenedAreFoundByTheirGroups() {
    var places =
        new RuleFilePlaces(
            Map.of("alerts/db/a.yml", Set.of("a"), "alerts/web/b.yml", Set.of("b")),
            Map.of(
                "/rules/a.yml",
                Set.of("a"),
                "/rules/b.yml",
                Set.of("b"),
                "/usr/share/c.yml",
                Set.of("c")));

    assertThat(places.loadedAs("alerts/web/b.yml")).contains("/rules/b.yml");
    assertThat(places.missing()).isEmpty();
  }

  @Test
  void aBareNameIsToldApartByItsGroupsOrRefused() {
    assertThat(new RuleFilePlaces(Map.of("rules.yml", Set.of("db")), TEAMS).loadedAs("rules.yml"))
        .contains("/etc/teams/db/rules.yml");
    assertThatThrownBy(() -> new RuleFilePlaces(Map.of("rules.yml", Set.of("new")), TEAMS))
        .hasMessageContaining("could be any of");
  }
}
