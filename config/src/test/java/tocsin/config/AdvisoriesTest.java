package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.routing.Route;
import tocsin.yaml.Problems;

/// Valid files that cannot do what their author meant, and their correct neighbours.
class AdvisoriesTest {
  private final Problems problems = new Problems();

  private List<String> advisories(String routes, String more) {
    String text =
        """
        route:
          receiver: chat
          routes: [%s]
        receivers: [{name: chat}, {name: pager}]
        time_intervals:
        - {name: night, time_intervals: [{weekdays: [sunday]}]}
        - {name: over, time_intervals: [{years: ['2020:2021']}]}
        - {name: off, time_intervals: [{times: [{start_time: '00:00', end_time: '24:00'}]}]}
        - name: swapped
          time_intervals:
          - times: [{start_time: '00:00', end_time: '22:00'}, {start_time: '06:00', end_time: '24:00'}]
        %s
        """
            .formatted(routes.replace("; ", ",\n    "), more);
    var read = OfflineReader.with(Map.of("KEY", "k")).read(Path.of("am.yml"), text, problems);
    assertThat(read).as(problems::report).isPresent();
    assertThat(read.orElseThrow().warnings()).as("these would fail --strict").isEmpty();
    return problems.advisories().stream().map(String::valueOf).toList();
  }

  @Test
  void anOffice365ConnectorGetsAnAdvisoryAndAWorkflowNone() {
    String text =
        """
        route: {receiver: a}
        receivers:
        - name: a
          msteamsv2_configs: [{webhook_url: 'https://teams.example/workflow'}]
          msteams_configs: [{webhook_url: 'https://teams.example/connector'}]
        """;
    assertThat(OfflineReader.with(Map.of()).read(Path.of("am.yml"), text, problems)).isPresent();
    assertThat(problems.advisories())
        .singleElement()
        .asString()
        .contains("am.yml:5", "use its URL in msteamsv2_configs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      textBlock =
"""
{receiver: chat}; {matchers: [a=b], receiver: pager} # am.yml:4: route.routes[1]: unreachable: the route at am.yml:3 matches every alert, so receiver "pager" gets nothing
{matchers: [a=b]}; {match: {a: b}} # takes all its alerts
{matchers: [a=b]}; {matchers: [c=d, a=b]} # set continue: true
{match_re: {a: 'b|c'}}; {matchers: [a=c]} # unreachable
{matchers: ['a=~"b|c|d"']}; {match_re: {a: '^(b|c)$'}} # unreachable
{matchers: ['a=~"prod.*"']}; {matchers: ['a=~"prod-db.*"']} # unreachable
{matchers: ['a!=b']}; {matchers: [a=c]} # unreachable
{match_re: {a: '.*'}}; {matchers: [c=d]} # unreachable
{matchers: ['alertname=~".+"']}; {matchers: [c=d]} # unreachable
{matchers: ['a=~".+"']}; {matchers: [a=b]} # unreachable
{matchers: [a=b]}; {matchers: [a=c]}; {matchers: [x=y]}; {matchers: ['a=~"b|c"']} # the routes at am.yml:3 and am.yml:4 take
{matchers: [a=b]}; {matchers: ['a!=b']}; {matchers: [c=d]} # unreachable
{matchers: [a=b], active_time_intervals: [night]}; {matchers: [a=b]} # whatever the time intervals say
{matchers: [a=b], routes: [{matchers: [a=b]}, {matchers: [c=d]}]} # unreachable
{matchers: [a=b], routes: [{matchers: [a=c]}]} # must also match the parent routes
{matchers: [a=b, a=c]} # none matches a="b" and a="c"
{matchers: [a=b], mute_time_intervals: [night], routes: [{matchers: [c=d], receiver: chat}, {receiver: pager}]} # mute nothing
{mute_time_intervals: [night], active_time_intervals: [night]} # never notifies
{matchers: ["severity='critical'"]} # the quotes are part
{match: {alertname: '*'}} # write alertname=~".*"
{matchers: ['env!="dev*"']} # write env!~"dev.*"
{matchers: ['severity="critical|page"']} # write severity=~"critical|page"
{match: {severity: 'critical, page'}} # write severity=~"critical|page"
{matchers: ['alertname=~"Kube*"']} # write "Kube.*"
{match_re: {team: 'db | web'}} # write "db|web"
{match_re: {team: 'db,web'}} # write "db|web"
{match_re: {team: '[ops|web]'}} # brackets match a single
{matchers: ['severity==critical']} # the operator is part
{matchers: ['severity=critical or severity=page']} # is one value
{matchers: ['severity="critical "']} # remove the space
{matchers: [alertName=Down]} # write alertname
{matchers: [serverity=critical]} # write severity
{matchers: [severity=critcal]} # write critical
{match_re: {env: '^prod-'}} # write "prod-.*"
{match: {a: b}}; {receiver: pager} # remove the dash
{active_time_intervals: [over]} # in this year or later
{mute_time_intervals: [swapped]} # always muted
{group_by: [instnace]} # write instance
{group_by: ['a, b']} # item of its own
{group_by: ['*']} # group_by takes '...'
""")
  void aRouteThatCannotWorkGetsOne(String routes, String expected) {
    assertThat(advisories(routes, "")).singleElement().asString().contains(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{receiver: chat, continue: true}; {matchers: [a=b]}",
        "{matchers: [a=b, c=d]}; {matchers: [a=b], receiver: chat}; {receiver: pager}",
        "{mute_time_intervals: [over, 'off'], active_time_intervals: [over, night]}",
        "{matchers: [a=b]}; {matchers: ['a=~\"b|c\"']}",
        "{matchers: ['a=~\".+\"']}; {matchers: [c=d]}",
        "{matchers: ['a!=b']}; {matchers: [a=b]}",
        "{match_re: {a: 'b.*x'}}; {match_re: {a: 'b.*'}}",
        "{match_re: {a: '(b)|(c)'}}; {match_re: {a: '^b|d$'}}",
        "{matchers: [a=b], mute_time_intervals: [night], routes: [{matchers: [c=d]}]}",
        "{matchers: [a=b], mute_time_intervals: [night], routes: [{mute_time_intervals:"
            + " [night]}]}",
        "{matchers: ['host=\"*.example.com\"', 'path=\"/api/*\"', 'tags=\"a,b\"']}",
        "{matchers: ['alertname=~\"Disk full|Host down\"', 'code=~\"5[0-9]*\"']}",
        "{matchers: [Severity=warn, severity2=x, 'alertname=\"\"']}",
        "{matchers: [alertname=Watchdog], repeat_interval: 1m}"
      })
  void aRouteThatWorksGetsNone(String routes) {
    assertThat(advisories(routes, "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      textBlock =
"""
{source_matchers: [a=b]}, {target_matchers: [c=d], equal: [x]} # remove the dash
{source_matchers: [a=b], target_matchers: [c=d]}, {equal: [x]} # has no equal
{source_matchers: [a=b], target_matchers: [a=b]} # select the same alerts
{source_matchers: [a=b], target_matchers: [a=c], equal: [a]} # always differ in "a"
{source_matchers: [a=b, a=c], target_matchers: [c=d]} # mutes nothing
{source_match: {severity: warning}, target_match: {severity: critical}, equal: [x]} # swap source and target
{source_matchers: [a=b], target_matchers: [c=d], equal: ['x, y']} # item of its own
{source_match: {severity: critical}, target_match: {severity: warning}} # without equal
{source_matchers: [alertname=A], equal: [site]}, {source_matchers: [alertname=B], equal: [site]} # inhibit each other
{source_matchers: [a=1], target_matchers: [a=2]}, {source_matchers: [a=2], target_matchers: ['a=~3|4']}, {source_matchers: [a=3], target_matchers: [a=1]} # of the rules at line
{source_matchers: [a=1], target_matchers: ['alertname=~.+']}, {source_matchers: [b=1], target_matchers: [a!=2]} # inhibit each other
{source_matchers: [alertname=A], equal: [site]}, {source_matchers: [alertname=B], target_matchers: [alertname!=A]} #
{source_matchers: [alertname=A], equal: [site]}, {source_matchers: [alertname=A], equal: [rack]} #
{source_matchers: [alertname=A], equal: [alertname]}, {source_matchers: [alertname=B], equal: [site]} #
{source_matchers: [alertname=Maintenance]}, {target_matchers: [alertname=InfoInhibitor]} #
{source_matchers: [a=b], target_matchers: [c=d], equal: [a]}, {target_matchers: [c=e]} #
""")
  void inhibitionRules(String rules, String expected) {
    List<String> found = advisories("", "inhibit_rules: [" + rules + "]");
    if (expected == null) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found).singleElement().asString().contains(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({"$(KEY),1", "$KEY,1", "%{KEY},1", "${KEY},0", "$${KEY},0"})
  void aVariableThatExpandEnvLeavesAsTextGetsOne(String written, int count) {
    assertThat(advisories("", "expand_env: true\nglobal: {opsgenie_api_key: '" + written + "'}"))
        .hasSize(count)
        .allMatch(text -> text.endsWith("write it as ${NAME}"));
  }

  @Test
  void aLocationAfterAStrayDashGetsOne() {
    assertThat(
            advisories(
                "",
                "mute_time_intervals: [{name: day, time_intervals: [{weekdays:"
                    + " [monday]}, {location: UTC}]}]"))
        .singleElement()
        .asString()
        .contains("always applies");
  }

  @Test
  void theLastOfThousandsOfRoutesIsStillChecked() {
    String routes =
        IntStream.range(0, 2500)
            .mapToObj(i -> "{matchers: [team=t" + i + "]}; ")
            .collect(Collectors.joining());
    assertThat(advisories(routes + "{matchers: [team=t7, a=b]}", ""))
        .singleElement()
        .asString()
        .contains("am.yml:10 takes");
  }

  /// The real routing tree is the judge: no alert over these labels may end at a reported route.
  @Test
  void noAlertReachesARouteThatIsCalledUnreachable() {
    List<String> values = List.of("", "a", "b", "ab", "c");
    List<String> tests =
        List.of(
            "=a",
            "=b",
            "!=a",
            "=\"\"",
            "!=\"\"",
            "=~\"a|b\"",
            "!~\"a|b\"",
            "=~\"a.*\"",
            "!~\"a.*\"",
            "=~\".+\"",
            "=~\".*\"",
            "=~\"^(a|c)$\"");
    var random = new Random(1);
    int reported = 0;
    for (int round = 0; round < 300; round++) {
      var text = new StringBuilder("receivers: [{name: r}]\nroute:\n  receiver: r\n  routes:\n");
      for (int i = 0; i < 5; i++) {
        String matchers =
            random
                .ints(1 + random.nextInt(2), 0, 2 * tests.size())
                .mapToObj(n -> "'" + (n % 2 == 0 ? "x" : "y") + tests.get(n / 2) + "'")
                .collect(Collectors.joining(", "));
        text.append(
            "  - {matchers: [%s], continue: %s}\n".formatted(matchers, random.nextInt(5) == 0));
      }
      var found = new Problems();
      Route tree =
          OfflineReader.with(Map.of())
              .read(Path.of("am.yml"), text.toString(), found)
              .orElseThrow()
              .pipeline()
              .route();
      for (Problems.Problem advisory : found.advisories()) {
        reported++;
        Route dead = tree.children().get(advisory.line() - 5);
        for (String x : values) {
          for (String y : values) {
            assertThat(tree.match(Labels.of("alertname", "A", "x", x, "y", y)))
                .as("%s%s", text, advisory)
                .noneMatch(route -> route.id().equals(dead.id()));
          }
        }
      }
    }
    assertThat(reported).isGreaterThan(200);
  }
}
