package tocsin.server.cli.routingtest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Labels;
import tocsin.rules.unittest.RuleTestFile;
import tocsin.rules.unittest.TestFileReader;
import tocsin.server.cli.routingtest.Scenario.Outage.Kind;
import tocsin.server.cli.routingtest.Scenario.Period;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Reads a file of tests together with the keys for `tocsin.yml`.
public final class TestFile {
  private static final Duration FOR_EVER = Duration.ofDays(36_500);

  private final Path path;
  private final List<Scenario> scenarios = new ArrayList<>();
  private final RuleTestFile tests;
  private Optional<Path> tocsinConfig = Optional.empty();
  private boolean listsRules;

  /// Parses a file. If it adds a problem, the tests must not be run.
  public TestFile(Path path, String text, Problems problems) {
    this.path = path;
    this.tests = TestFileReader.read(path, text, problems, this::readTop, this::readTest);
  }

  public RuleTestFile tests() {
    return tests;
  }

  /// The scenario of the test at a position.
  public Scenario scenario(int index) {
    return scenarios.get(index);
  }

  public Optional<Path> tocsinConfig() {
    return tocsinConfig;
  }

  /// Whether it has the key `rule_files`, even with an empty list.
  public boolean listsRules() {
    return listsRules;
  }

  private void readTop(Fields top) {
    tocsinConfig = top.parsed("tocsin_config", path::resolveSibling);
    listsRules = top.has("rule_files");
    if (tocsinConfig.isPresent() && top.text("alertmanager_config").isEmpty()) {
      top.problem("tocsin_config", "needs alertmanager_config");
    }
  }

  private void readTest(Fields test) {
    var calendars = new LinkedHashMap<String, Path>();
    each(test, "input_calendars", this::calendar).forEach(calendars::putAll);
    boolean problemAlerts = test.bool("problem_alerts").orElse(false);
    if (problemAlerts && tocsinConfig.isEmpty()) {
      test.problem("problem_alerts", "needs tocsin_config at the top of the file");
    }
    scenarios.add(
        new Scenario(
            each(test, "input_acks", TestFile::ack),
            each(test, "input_overrides", TestFile::override),
            each(test, "input_failures", TestFile::failure),
            each(test, "input_pings", TestFile::pings),
            calendars,
            each(test, "paging_test", this::check),
            problemAlerts));
  }

  private <T> List<T> each(Fields in, String key, Function<Fields, T> read) {
    var all = new ArrayList<T>();
    for (YamlNode item : in.items(key)) {
      Fields fields = Fields.of(item, in.problems());
      all.add(read.apply(fields));
      fields.done("an item of " + key);
    }
    if (!all.isEmpty() && tocsinConfig.isEmpty()) {
      in.problem(key, "needs tocsin_config at the top of the file");
    }
    return all;
  }

  private Map<String, Path> calendar(Fields fields) {
    String schedule = required(fields, "schedule");
    required(fields, "file");
    return fields
        .<Path>parsed("file", path::resolveSibling)
        .map(file -> Map.of(schedule, file))
        .orElse(Map.of());
  }

  private static Scenario.Ack ack(Fields fields) {
    required(fields, "from");
    return new Scenario.Ack(
        Labels.of(fields.textMap("labels")), period(fields, "until", Acknowledgements.STANDARD));
  }

  private static Scenario.Cover override(Fields fields) {
    return new Scenario.Cover(
        required(fields, "schedule"),
        fields.text("add"),
        fields.text("remove"),
        period(fields, "until", FOR_EVER));
  }

  private static Scenario.Outage failure(Fields fields) {
    return new Scenario.Outage(
        required(fields, "receiver"),
        fields.parsed("kind", TestFile::kind).orElse(Kind.REJECTED),
        period(fields, "until", FOR_EVER));
  }

  private static Kind kind(String word) {
    return switch (word) {
      case "rejected" -> Kind.REJECTED;
      case "unavailable" -> Kind.UNAVAILABLE;
      case "not-answered" -> Kind.NOT_ANSWERED;
      case "not-delivered" -> Kind.NOT_DELIVERED;
      default ->
          throw new IllegalArgumentException(
              "expected rejected, unavailable, not-answered or not-delivered");
    };
  }

  private static Scenario.Pings pings(Fields fields) {
    Optional<Duration> every = fields.duration("every");
    if (every.map(interval -> interval.toSeconds() < 1).orElse(fields.has("until"))) {
      fields.problem("every", "expected the time between two pings, at least 1s");
    }
    return new Scenario.Pings(
        required(fields, "heartbeat"), every, period(fields, "until", FOR_EVER));
  }

  private Scenario.PagingCheck check(Fields fields) {
    required(fields, "to");
    return new Scenario.PagingCheck(
        period(fields, "to", FOR_EVER),
        Labels.of(fields.textMap("labels")),
        each(fields, "exp_pages", TestFile::page));
  }

  private static Scenario.ExpectedPage page(Fields fields) {
    var page =
        new Scenario.ExpectedPage(
            fields.duration("at"), fields.text("person"), fields.text("receiver"));
    if (page.person().isEmpty() && page.receiver().isEmpty()) {
      fields.problem("person", "expected a person, a receiver or both");
    }
    return page;
  }

  private static Period period(Fields fields, String endKey, Duration defaultLength) {
    Duration from = fields.duration("from").orElse(Duration.ZERO);
    Duration end = fields.duration(endKey).orElse(from.plus(defaultLength));
    if (end.compareTo(from) <= 0) {
      fields.problem(
          endKey, new Diagnostic("must be after from", "both count from the test's start"));
    }
    return new Period(from, end);
  }

  private static String required(Fields fields, String key) {
    String text = fields.text(key, "");
    if (text.isEmpty()) {
      fields.problem(key, key + " is required");
    }
    return text;
  }
}
