package tocsin.server.cli.tsdb;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.config.rules.RuleVariables;
import tocsin.duration.DurationText;
import tocsin.promql.ast.Printer;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.RuleVariablesOption;
import tocsin.server.cli.query.PromQuery;
import tocsin.server.cli.rules.Features;
import tocsin.server.cli.rules.RuleSyntax;
import tocsin.storage.remote.QueryRequest;
import tocsin.storage.remote.QueryResponse;
import tocsin.yaml.Problems;

/// `tsdb create-blocks-from rules`: backfills recording rules by querying a server. It uses each
/// group's evaluation times, so that live results continue the series.
///
/// Alerting rules are skipped, as promtool's help says. A rule cannot read the backfilled output of
/// another.
@Command(name = "rules", description = "Create blocks of data for new recording rules.")
public final class CreateRuleBlocks implements Callable<Integer> {
  private static final Duration RANGE = Duration.ofHours(2);
  private static final Duration SETTLED = Duration.ofHours(3);

  /// Prometheus's limit for one range query.
  private static final int MAX_STEPS = 11_000;

  private final Globals globals;

  @Mixin private final BlockOutput report = new BlockOutput();

  @Option(
      names = "--url",
      defaultValue = "http://localhost:9090",
      description = "URL of the server to query.")
  String url = "http://localhost:9090";

  @Option(
      names = "--start",
      required = true,
      description = "Start time, in Unix seconds or RFC 3339. Required.")
  String start = "";

  @Option(names = "--end", description = "End time (default: 3 hours ago).")
  Optional<String> end = Optional.empty();

  @Option(
      names = "--output-dir",
      defaultValue = "data/",
      description = "Output directory for generated blocks.")
  Path output = Path.of("data/");

  @Option(
      names = "--eval-interval",
      defaultValue = "60s",
      description = "Default evaluation interval.")
  String interval = "60s";

  @Mixin final RuleVariablesOption variables = new RuleVariablesOption();

  @Parameters(arity = "1..*", paramLabel = "rule-files", description = "Rule files.")
  List<Path> files = List.of();

  public CreateRuleBlocks(Globals globals) {
    this.globals = globals;
  }

  /// A rule to backfill.
  private record BackfillRule(RuleGroupSpec group, RuleSpec.Recording rule, Duration every) {
    String place() {
      return group.file() + ": group \"" + group.name() + "\", rule \"" + rule.name() + "\"";
    }
  }

  @Override
  public Integer call() {
    Instant from = whole(PromQuery.time(start));
    Instant to = whole(end.map(PromQuery::time).orElseGet(() -> Instant.now().minus(SETTLED)));
    if (!from.isBefore(to)) {
      throw new CommandException("start time is not before end time");
    }
    List<BackfillRule> rules = rules();
    ApiServer http = globals.server(url);
    try {
      var blocks = new Backfill(output, report.printer(globals.streams().out(), output));
      long width = RANGE.toSeconds();
      long first = Math.floorDiv(from.getEpochSecond(), width) * width;
      for (long at = first; at <= to.getEpochSecond(); at += width) {
        Instant begin = Instant.ofEpochSecond(Math.max(at, from.getEpochSecond()));
        Instant last = Instant.ofEpochSecond(Math.min(at + width - 1, to.getEpochSecond()));
        for (BackfillRule rule : rules) {
          ask(http, rule, begin, last, blocks);
        }
        blocks.write();
      }
    } catch (IOException e) {
      throw new CommandException(output + ": " + e.getMessage());
    }
    return 0;
  }

  private static Instant whole(Instant time) {
    return Instant.ofEpochSecond(time.getEpochSecond());
  }

  private List<BackfillRule> rules() {
    Duration standard = length(interval);
    var problems = new Problems();
    RuleVariables listed = variables.read();
    var rules = new ArrayList<BackfillRule>();
    for (Path file : files) {
      String text = ConfigFiles.text(file);
      var syntax = RuleSyntax.of(Features.parser(globals.features()));
      for (var group :
          listed.readRules(file.toString(), text, syntax, RuleFile.Unknown.REFUSED, problems)) {
        Duration every = group.interval().orElse(standard);
        for (RuleSpec rule : group.rules()) {
          switch (rule) {
            case RuleSpec.Recording _ when rule.failure().isPresent() ->
                problems.add(
                    new Problems.Problem(file.toString(), rule.line(), "", rule.failure().get()));
            case RuleSpec.Recording recording ->
                rules.add(new BackfillRule(group, recording, every));
            case RuleSpec.Alerting alerting ->
                globals
                    .streams()
                    .err()
                    .print(file + ": alerting rule \"" + alerting.name() + "\" skipped\n");
          }
        }
      }
    }
    if (!problems.isEmpty()) {
      throw new CommandException(problems.report().strip());
    }
    globals.streams().warn(problems.recovered());
    return rules;
  }

  private static Duration length(String text) {
    try {
      Duration length = DurationText.parse(text);
      if (length.isPositive()) {
        return length;
      }
    } catch (IllegalArgumentException e) {
      throw new CommandException("--eval-interval: " + e.getMessage());
    }
    throw new CommandException("--eval-interval: must be above 0, got " + text);
  }

  private void ask(ApiServer http, BackfillRule asked, Instant begin, Instant last, Backfill blocks)
      throws IOException {
    ParserOptions syntax = Features.parser(globals.features());
    String query = Printer.print(Parser.parse(asked.rule().expression(), syntax));
    Instant at = asked.group().slotAtOrAfter(begin, asked.every());
    while (!at.isAfter(last)) {
      Instant next = at.plus(asked.every().multipliedBy(MAX_STEPS));
      Instant until = next.isAfter(last) ? last : next.minus(asked.every());
      var request = QueryRequest.range(query, at, until, DurationText.format(asked.every()));
      try {
        for (QueryResponse.Series series : matrix(http.query(request))) {
          blocks.take(series, asked.rule());
        }
      } catch (CommandException e) {
        throw new CommandException(asked.place() + ": " + e.getMessage());
      }
      at = next;
    }
  }

  private List<QueryResponse.Series> matrix(ApiServer.Response response) {
    QueryResponse body = PromQuery.successful(response, globals);
    if (!body.resultType().equals("matrix")) {
      throw new CommandException("query error: the result is not a matrix");
    }
    try {
      return body.series();
    } catch (IOException e) {
      throw new CommandException("query error: " + e.getMessage());
    }
  }
}
