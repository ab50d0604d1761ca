package tocsin.labels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScopeTest {
  private static final Scope TWO = new Scope("team", List.of("a.b", "c*"));

  private static boolean confines(String matchers) {
    return TWO.confines(new MatcherParser(MatcherParser.Mode.FALLBACK, "test").list(matchers));
  }

  @Test
  void valuesAreLiterals() {
    assertThat(List.of("a.b", "c*")).allMatch(TWO.matcher()::matches);
    assertThat(List.of("axb", "", "cc", "a.b\n")).noneMatch(TWO.matcher()::matches);
    assertThat(TWO.matcher().onlyValues()).containsExactlyInAnyOrder("a.b", "c*");
  }

  @Test
  void onlyMatchersThatListItsValuesAreConfined() {
    assertThat(confines("team=\"a.b\", job=~\".*\"")).isTrue();
    assertThat(TWO.confines(List.of(TWO.matcher()))).isTrue();
    assertThat(
            List.of(
                "job=x",
                "team=other",
                "team=\"\"",
                "team!=other",
                "team=~\"a.b\"",
                "team=~\"a[.]b|\"",
                "team=~\"(?i)a[.]b\""))
        .noneMatch(ScopeTest::confines);
  }

  @Test
  void onlyOneValueOfTheTeamLabelNamesATeam() {
    assertThat(Scope.of("team", "a").team("team")).contains("a");
    assertThat(Scope.of("region", "a").team("team")).isEmpty();
    assertThat(new Scope("team", List.of("a", "b")).team("team")).isEmpty();
  }

  @Test
  void aMissingLabelIsSetOnlyIfTheTeamIsClear() {
    assertThat(Scope.of("team", "a").admit(Labels.of("x", "y")))
        .isEqualTo(Labels.of("team", "a", "x", "y"));
    assertThat(TWO.admit(Labels.of("team", "c*"))).isEqualTo(Labels.of("team", "c*"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TWO.admit(Labels.EMPTY))
        .withMessageContaining("team is required");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TWO.admit(Labels.of("team", "z")))
        .withMessageContaining("outside the scope");
  }

  @Test
  void aScopeThatWouldMatchUnlabelledDataIsRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> Scope.of("team", ""));
    assertThatIllegalArgumentException().isThrownBy(() -> new Scope("team", List.of()));
    assertThatIllegalArgumentException().isThrownBy(() -> Scope.of("__name__", "up"));
  }
}
