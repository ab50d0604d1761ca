package tocsin.server.shadow.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;

/// The server is `eu`. Tocsin also has the samples of `us`.
class SourceComparisonTest {
  private static final Labels EU = Labels.of("cluster", "eu");
  private static final Labels US = Labels.of("cluster", "us");
  private static final Labels UP = Labels.of("__name__", "up", "job", "web", "instance", "a");
  private static final String SHARE = "up / ignoring(instance) sum by (job) (up)";

  private static Sides sides(String rule, Labels... sources) {
    var sides = new Sides(rule);
    sides.sources = List.of(sources);
    sides.theirConfig("global: {external_labels: {cluster: eu}}");
    sides.theirs.add(UP, -900, 900, _ -> 1);
    sides.ours.add(UP.with("cluster", "eu"), -900, 900, _ -> 1);
    sides.ours.add(UP.with("cluster", "us"), -900, 900, _ -> 1);
    return sides;
  }

  private static String alert(String expression) {
    return "{alert: A, expr: '" + expression + "'}";
  }

  private static String detail(Sides sides) {
    sides.pass(120);
    return sides.rule(0).findings().getFirst().cause().detail();
  }

  @ParameterizedTest
  @ValueSource(strings = {SHARE + " > 2", "sum(up) < 1", "up{cluster=\"\"} == 0"})
  void theSuggestedSettingRemovesTheDifference(String expression) {
    assertThat(detail(sides(alert(expression)))).contains("per_source and the label cluster");

    Sides perSource = sides(alert(expression), EU);
    perSource.pass(120);
    assertThat(perSource.findings()).isEmpty();
    assertThat(perSource.notes()).isEmpty();
  }

  @Test
  void eachCopyIsComparedWithItsOwnServer() {
    Sides sides = sides(alert("sum(up) < 2"), US, EU);
    sides.fireThere(Labels.of("alertname", "A"));
    sides.fireHere(EU.with("alertname", "A"));
    sides.fireHere(US.with("alertname", "A"));
    sides.pass(120);

    assertThat(sides.findings()).containsExactly("alert matching");
    List<RulesReport.Group> groups =
        RulesReport.groups(sides.published.values(), RulesQuery.CURRENT, sides.now);
    assertThat(groups)
        .extracting(RulesReport.Group::file)
        .containsExactly("source://cluster=eu/r.yml", "source://cluster=us/r.yml");
    assertThat(groups.getLast().rules().getFirst().findings().getFirst().cause().detail())
        .contains("No server with the external labels " + US);
  }

  @Test
  void recordedValuesAreThoseOfTheSource() {
    Sides sides = sides("{record: 'job:up', expr: sum(up)}", EU);
    sides.theirs.add(Labels.of("__name__", "job:up"), -900, 900, _ -> 1);
    sides.pass(120);
    assertThat(sides.findings()).isEmpty();
    assertThat(sides.rule(0).count(ComparisonResult.Result.MATCHING)).isOne();
  }

  @Test
  void aServerThatIsNoSourceIsWarnedOf() {
    assertThat(sides(alert("up == 0"), US).warnings())
        .singleElement()
        .asString()
        .contains(EU.toString(), "no source");
    assertThat(sides(alert("up == 0"), US, EU).warnings()).isEmpty();
  }

  @Test
  void aSeriesWithItsOwnValueOfTheLabelIsReported() {
    Sides sides = sides(alert("up == 0"), EU);
    sides.theirs.add(UP.with("cluster", "db"), -900, 900, _ -> 1);
    sides.ours.add(UP.with("cluster", "db"), -900, 900, _ -> 1);
    assertThat(detail(sides)).contains("counts as another source");
  }

  @Test
  void anotherExternalLabelThatBreaksAJoinIsNamed() {
    var sides = new Sides(alert(SHARE + " > 2"));
    sides.sources = List.of(EU);
    sides.theirConfig("global: {external_labels: {cluster: eu, env: prod}}");
    sides.theirs.add(UP, -900, 900, _ -> 1);
    sides.ours.add(UP.with("cluster", "eu").with("env", "prod"), -900, 900, _ -> 1);
    sides.ours.add(UP.with("cluster", "eu").with("env", "test"), -900, 900, _ -> 1);
    assertThat(detail(sides)).contains("Adding env to the labels of evaluation.per_source");
  }
}
