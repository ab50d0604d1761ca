package tocsin.server.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.config.rules.RuleTemplates;
import tocsin.labels.Labels;
import tocsin.loop.VirtualLoop;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.replay.RuleReplay;
import tocsin.server.cli.rules.RulesBeside.Input;
import tocsin.testkit.Draw;
import tocsin.testkit.Seeded;
import tocsin.yaml.Problems;

/// Rules on series with external labels give the alerts that plain PromQL gives without them.
final class ExternalLabelsTest {
  private static final Path NODE_RULES =
      Path.of(System.getProperty("tocsin.root"), "../shared/node-rules");
  private static final List<Labels> EXTERNAL =
      List.of(
          Labels.of("cluster", "eu"),
          Labels.of("prometheus", "monitoring/main", "zone", "a"),
          Labels.of("cluster", "eu", "prometheus", "monitoring/main", "zone", "a"));
  private static final List<String> NAMES = List.of("job", "instance", "state", "cluster", "zone");

  @Test
  void ownRules() throws IOException {
    assertSameAlerts(List.of(Path.of("src/test/resources/publishedrules/own.yml")), 10);
  }

  @Test
  void publishedRules() throws IOException {
    Assumptions.assumeTrue(Files.isDirectory(NODE_RULES));
    try (Stream<Path> files = Files.list(NODE_RULES)) {
      assertSameAlerts(files.sorted().toList(), 100);
    }
  }

  private static void assertSameAlerts(List<Path> files, int atLeast) throws IOException {
    var groups = new ArrayList<RuleGroupSpec>();
    for (Path file : files) {
      groups.addAll(groups(file.getFileName().toString(), Files.readString(file)));
    }
    var inputs = new LinkedHashMap<Labels, Input>();
    groups.stream()
        .flatMap(group -> group.rules().stream())
        .flatMap(rule -> RuleInputs.of(rule).stream())
        .forEach(input -> inputs.putIfAbsent(input.labels().without(List.of("cluster")), input));
    List<Input> series =
        inputs.entrySet().stream()
            .map(each -> new Input(each.getKey(), each.getValue().values()))
            .toList();
    List<Alert> plain = alerts(groups, store(series, Labels.EMPTY), 30);
    assertThat(described(plain, Labels.EMPTY)).hasSizeGreaterThan(atLeast);
    for (Labels external : EXTERNAL) {
      assertThat(
              described(
                  alerts(groups, new WithoutOwnSeries(store(series, external)), 30), Labels.EMPTY))
          .isEqualTo(described(plain, external));
    }
  }

  private record Case(String rules, Labels external) {}

  @Test
  void randomExpressionsAndChainsOfRecordingRules() {
    var series = new ArrayList<Input>();
    for (String metric : List.of("a", "b")) {
      for (int i = 0; i < 4; i++) {
        Labels target = Labels.of("__name__", metric, "job", "j" + i / 2, "instance", "i" + i);
        for (String state : metric.equals("a") ? List.of("busy", "idle") : List.of("")) {
          series.add(constant(target.with("state", state), series.size() + 1));
        }
      }
    }
    var withAlerts = new ArrayList<Case>();
    var brokenByLabels = new ArrayList<Case>();
    Seeded.forAll(
        200,
        draw -> new Case(randomRules(draw), draw.oneOf(EXTERNAL)),
        each -> {
          List<RuleGroupSpec> groups = groups("r.yml", each.rules());
          MemorySeries labelled = store(series, each.external());
          List<Alert> plain = alerts(groups, store(series, Labels.EMPTY), 2);
          Set<String> expected = described(plain, each.external());
          assertThat(described(alerts(groups, new WithoutOwnSeries(labelled), 2), Labels.EMPTY))
              .isEqualTo(expected);
          if (!plain.isEmpty()) {
            withAlerts.add(each);
          }
          if (!described(alerts(groups, labelled, 2), each.external()).equals(expected)) {
            brokenByLabels.add(each);
          }
        });
    assertThat(withAlerts).hasSizeGreaterThan(150);
    assertThat(brokenByLabels).as("cases that plain PromQL gets wrong").hasSizeGreaterThan(20);
  }

  @Test
  void aRuleOnOtherSendersSeriesGetsNoLabels() {
    MemorySeries store =
        store(List.of(constant(Labels.of("__name__", "scraped"), 1)), Labels.of("cluster", "eu"));
    append(store, constant(Labels.of("__name__", "pushed"), 1), Labels.EMPTY);
    String rules =
        """
        groups:
        - name: g
          rules:
          - {record: 'all:pushed', expr: sum(pushed)}
          - {record: 'all:scraped', expr: sum(scraped)}
          - {alert: Pushed, expr: 'all:pushed'}
          - {alert: Scraped, expr: 'all:scraped', labels: {site: '{{ $externalLabels.cluster }}'}}
          - {alert: Absent, expr: absent(other)}
          - {alert: Own, expr: vector(1), labels: {cluster: all}}
        """;
    assertThat(
            alerts(groups("r.yml", rules), new WithoutOwnSeries(store), 2).stream()
                .map(Alert::labels)
                .distinct())
        .containsExactlyInAnyOrder(
            Labels.of("alertname", "Pushed"),
            Labels.of("alertname", "Scraped", "cluster", "eu", "site", "eu"),
            Labels.of("alertname", "Absent", "cluster", "eu"),
            Labels.of("alertname", "Own", "cluster", "all"));
  }

  @Test
  void alertsDoNotGetTheNamespaceThatAllPodsHave() {
    MemorySeries store =
        store(List.of(), Labels.of("prometheus", "main", "namespace", "shop", "pod", "web-0"));
    String rules = "groups: [{name: g, rules: [{alert: Few, expr: count(up) < 9}]}]";
    assertThat(alerts(groups("r.yml", rules), new WithoutOwnSeries(store), 2).getFirst().labels())
        .isEqualTo(Labels.of("alertname", "Few", "prometheus", "main"));
  }

  private static String randomRules(Draw draw) {
    var text = new StringBuilder("groups:\n- name: g\n  rules:\n");
    var metrics = new ArrayList<>(List.of("a", "b"));
    for (int i = 0; i < 2; i++) {
      text.append("  - {record: 'r:%d', expr: '%s'}\n".formatted(i, expression(draw, metrics, 1)));
      metrics.add("r:" + i);
    }
    for (int i = 0; i < 4; i++) {
      text.append(
          "  - {alert: A%d, expr: '%s', labels: {value: '{{ printf \"%%.6g\" $value }}'}}\n"
              .formatted(i, expression(draw, metrics, 2)));
    }
    return text.toString();
  }

  private static String expression(Draw draw, List<String> metrics, int depth) {
    if (depth == 0) {
      return draw.intBetween(0, 9) == 0 ? "vector(1)" : draw.oneOf(metrics);
    }
    String left = expression(draw, metrics, depth - 1);
    String right = expression(draw, metrics, depth - 1);
    String labels =
        draw.list(0, 3, () -> draw.oneOf(NAMES)).stream()
            .distinct()
            .collect(Collectors.joining(", ", " (", ")"));
    String matching = draw.oneOf(List.of("", "on" + labels, "ignoring" + labels));
    return switch (draw.intBetween(0, 9)) {
      case 8, 9 ->
          "(%s %s ignoring (state) max by (job, instance) (%s))"
              .formatted(left, draw.oneOf(List.of("and", "unless", "or")), right);
      case 0, 1, 2 ->
          "%s %s%s (%s)"
              .formatted(
                  draw.oneOf(List.of("sum", "max", "count")),
                  draw.oneOf(List.of("by", "without")),
                  labels,
                  left);
      case 3 ->
          "(%s %s %s %s)".formatted(left, draw.oneOf(List.of("+", "/", ">=")), matching, right);
      case 4 ->
          "(%s * %s%s group_left () %s)"
              .formatted(left, draw.oneOf(List.of("on", "ignoring")), labels, right);
      case 5, 6 ->
          "(%s %s %s %s)"
              .formatted(left, draw.oneOf(List.of("and", "or", "unless")), matching, right);
      default -> draw.oneOf(List.of("absent(%s > 99)", "max_over_time((%s)[3m:])")).formatted(left);
    };
  }

  private static Input constant(Labels labels, double value) {
    var values = new double[RulesBeside.MINUTES];
    Arrays.fill(values, value);
    return new Input(labels, values);
  }

  /// The series, and the `up` of two targets, as remote write sends them.
  private static MemorySeries store(List<Input> series, Labels external) {
    var store = new MemorySeries();
    for (String target : List.of("x", "y")) {
      append(
          store,
          constant(Labels.of("__name__", "up", "job", target, "instance", target), 1),
          external);
    }
    series.forEach(input -> append(store, input, external));
    return store;
  }

  private static void append(MemorySeries store, Input input, Labels external) {
    for (int minute = 0; minute < input.values().length; minute++) {
      if (!Double.isNaN(input.values()[minute])) {
        store.append(
            List.of(
                new Sample(
                    with(input.labels(), external), minute * 60_000L, input.values()[minute])));
      }
    }
  }

  private static Labels with(Labels own, Labels external) {
    var labels = external.toBuilder();
    own.forEachLabel(labels::set);
    return labels.build();
  }

  private static List<RuleGroupSpec> groups(String file, String text) {
    var problems = new Problems();
    List<RuleGroupSpec> groups =
        RuleFile.read(file, text, RuleSyntax.of(ParserOptions.SERVER), problems);
    assertThat(problems.report()).isEmpty();
    return groups;
  }

  /// Only the embedded store, which is [WithoutOwnSeries], has constant labels.
  private static List<Alert> alerts(List<RuleGroupSpec> groups, SeriesSource store, int minutes) {
    var dependencies =
        new RuleReplay.Dependencies(
            store,
            groups,
            RuleSettings.defaults(""),
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            RuleTemplates::new);
    var alerts = new ArrayList<Alert>();
    Instant start = Instant.ofEpochSecond(600);
    Instant end = start.plusSeconds(60L * minutes);
    new RuleReplay(
            new VirtualLoop(start), dependencies, _ -> dependencies.history(), end, alerts::addAll)
        .advanceTo(end);
    return alerts;
  }

  private static Set<String> described(List<Alert> alerts, Labels external) {
    return alerts.stream()
        .map(
            alert -> with(alert.labels(), external) + " " + alert.startsAt() + " " + alert.endsAt())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
