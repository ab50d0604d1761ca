package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tocsin.promql.eval.Engine;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.TerminalStream;
import tocsin.server.explain.Cause;
import tocsin.server.rulecheck.AlertRouting;
import tocsin.server.rulecheck.LogicCheck;
import tocsin.server.rulecheck.OpaqueTarget;
import tocsin.server.rulecheck.RuleChecker;
import tocsin.server.rulecheck.RuleMistake;

/// The part of `check rules` that finds rules which cannot work, if possible by asking a server:
/// its flags, its findings and their output.
final class LiveCheck {
  @Option(
      names = "--url",
      description = "Also check against the live data of this Tocsin or Prometheus server.")
  @Nullable String url;

  @Option(
      names = "--storage.url",
      description =
          "Evaluate each expression that is not PromQL once on this VictoriaLogs, Loki or"
              + " VictoriaMetrics.")
  @Nullable String storageUrl;

  @Option(
      names = "--config.file",
      description =
          "With --url: the alertmanager.yml that routes the alerts (default: the" + " server's).")
  @Nullable Path routingFile;

  @Option(names = "--ignore", description = "Codes of findings to leave out, separated by commas.")
  String ignore = "";

  @Option(
      names = "--strict",
      description = "Exit with status 3 on any finding, including a mistake in a rule's logic.")
  boolean strict;

  /// A valid rule file.
  ///
  /// @param rules those in PromQL
  /// @param unparsed the groups in other languages
  /// @param recovered the number of errors that were printed as warnings
  record Source(
      String name,
      String text,
      List<RuleSpec> rules,
      Map<RuleGroupSpec, QueryLanguage> unparsed,
      int recovered) {
    List<RuleSpec> all() {
      return Stream.concat(
              rules.stream(), unparsed.keySet().stream().flatMap(group -> group.rules().stream()))
          .toList();
    }
  }

  private record Located(String file, RuleSpec rule, RuleMistake finding) {}

  /// Whether findings were asked for, as opposed to coming as warnings beside promtool's output.
  boolean isRequested() {
    if (url == null && routingFile != null) {
      throw new CommandException("--config.file needs --url");
    }
    return url != null || storageUrl != null || strict;
  }

  /// The mistakes in the rules, and those that only the series of a server show.
  List<Finding> findings(Globals globals, List<Source> sources, Optional<ApiServer> live) {
    List<RuleSpec> rules = sources.stream().flatMap(source -> source.rules().stream()).toList();
    Function<RuleSpec, List<RuleMistake>> checker =
        live.isPresent() && !rules.isEmpty()
            ? new RuleChecker(new PrometheusTarget(live.get()), Optional.empty(), rules)::check
            : checker(globals, rules);
    return find(globals, sources, checker).stream()
        .map(each ->
            Finding.of(
                each.file(),
                each.rule().line(),
                each.finding().isError() ? Finding.Level.ERROR : Finding.Level.WARNING,
                each.finding().code(),
                each.finding().diagnostic().after(each.rule().name() + ": ")))
        .toList();
  }

  /// Prints the findings, and returns whether they fail the check.
  boolean fails(Globals globals, List<Source> sources, boolean warningsAreFatal) {
    List<RuleSpec> rules = sources.stream().flatMap(source -> source.rules().stream()).toList();
    if (!isRequested()) {
      print(find(globals, sources, checker(globals, rules)), globals.streams().err());
      return false;
    }
    Output output = globals.format();
    List<Located> found = find(globals, sources, checker(globals, rules));
    int errors = (int) found.stream().filter(each -> each.finding().isError()).count();
    int recovered = sources.stream().mapToInt(Source::recovered).sum();
    if (globals.wantsJson()) {
      output.json(json(found));
    } else {
      print(found, globals.streams().out());
      globals
          .streams()
          .out()
          .print(
              "Checked %s%s: %s, %s\n"
                  .formatted(
                      count(
                          storageUrl == null
                              ? rules.size()
                              : sources.stream().mapToInt(each -> each.all().size()).sum(),
                          "rule"),
                      url == null && storageUrl == null ? "" : " against live data",
                      count(errors, "error"),
                      count(found.size() - errors + recovered, "warning")));
    }
    if (strict && recovered > 0) {
      return true;
    }
    return found.stream()
        .map(Located::finding)
        .anyMatch(
            each -> strict || each.isError() || (warningsAreFatal && each.mistake().isEmpty()));
  }

  private Function<RuleSpec, List<RuleMistake>> checker(Globals globals, List<RuleSpec> rules) {
    if (url == null) {
      return new LogicCheck(rules, _ -> Set.of())::check;
    }
    var target = new PrometheusTarget(globals.server(url));
    Optional<AlertRouting> routing = RoutingSource.read(routingFile, globals, target);
    if (routing.isEmpty()) {
      globals
          .streams()
          .err()
          .print("Routing is not checked; give --config.file or --alertmanager.url\n");
    }
    return new RuleChecker(target, routing, rules)::check;
  }

  private static RuleChecker checker(
      ApiServer server, RuleGroupSpec group, QueryLanguage language) {
    return new RuleChecker(
        new OpaqueTarget(
            ReplayStorages.server(
                    server.asStorage(),
                    server.network(),
                    ParserOptions.SERVER,
                    Engine.Limits.SERVER.evaluations(),
                    server::noteUnauthorized)
                .in(language)
                .expressionsOf(group),
            Instant.now()),
        Optional.empty(),
        group.rules());
  }

  private List<Located> find(
      Globals globals, List<Source> sources, Function<RuleSpec, List<RuleMistake>> checker) {
    Set<String> ignored = IgnoreComments.parse("--ignore", ignore);
    var found = new ArrayList<Located>();
    for (Source source : sources) {
      var comments = new IgnoreComments(source.name(), source.text(), source.all(), isRequested());
      var checkers = new LinkedHashMap<RuleSpec, Function<RuleSpec, List<RuleMistake>>>();
      source.rules().forEach(rule -> checkers.put(rule, checker));
      if (storageUrl != null) {
        ApiServer server = globals.server(storageUrl);
        source
            .unparsed()
            .forEach((group, language) -> {
              RuleChecker own = checker(server, group, language);
              group.rules().forEach(rule -> checkers.put(rule, own::check));
            });
      }
      for (Map.Entry<RuleSpec, Function<RuleSpec, List<RuleMistake>>> entry : checkers.entrySet()) {
        RuleSpec rule = entry.getKey();
        entry.getValue().apply(rule).stream()
            .filter(each -> !ignored.contains(each.code()) && !comments.ignores(rule, each.code()))
            .forEach(each -> found.add(new Located(source.name(), rule, each)));
      }
    }
    return found;
  }

  private static void print(List<Located> found, PrintStream stream) {
    found.forEach(each -> stream.print(TerminalStream.oneLine(text(each)) + "\n"));
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  private static String text(Located each) {
    Cause cause = each.finding().cause();
    return "%s:%d: %s: %s: %s [%s]"
        .formatted(
            each.file(),
            each.rule().line(),
            each.finding().severity(),
            each.rule().name(),
            cause.text(),
            each.finding().code());
  }

  private static JsonNode json(List<Located> found) {
    ArrayNode array = Json.MAPPER.createArrayNode();
    for (Located each : found) {
      array
          .addObject()
          .put("file", each.file())
          .put("line", each.rule().line())
          .put("rule", each.rule().name())
          .put("severity", each.finding().severity())
          .put("code", each.finding().code())
          .put("message", each.finding().cause().text());
    }
    return array;
  }
}
