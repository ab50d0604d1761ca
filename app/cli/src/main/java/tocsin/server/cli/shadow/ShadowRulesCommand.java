package tocsin.server.cli.shadow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.rules.group.SourceGroups;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.ShadowRulesResponse;
import tocsin.server.shadow.rules.RulesReport.CauseCount;

/// `shadow rules`: prints the comparison with the rules of Prometheus or vmalert.
@Command(
    name = "rules",
    description = "Compare rules in shadow mode with those of Prometheus or vmalert.")
public final class ShadowRulesCommand implements Callable<Integer> {
  private static final List<String> RESULTS =
      List.of("matching", "missing", "extra", "late", "different", "undecided");

  private final Globals globals;

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      description = "How far back to count differences that have ended (default: 1d).")
  String since = "";

  @Option(names = "--group", paramLabel = "NAME", description = "Report only this rule group.")
  String group = "";

  @Option(
      names = "--check",
      description =
          "Exit with status 2 on any difference, and with 3 on a warning or while the"
              + " comparison is undecided.")
  boolean check;

  public ShadowRulesCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode response =
        globals
            .own()
            .get(
                "/shadow/rules?since=%s&group=%s"
                    .formatted(URLEncoder.encode(since, UTF_8), URLEncoder.encode(group, UTF_8)));
    ShadowRulesResponse report = TocsinApi.read(response, ShadowRulesResponse.class);
    if (!report.enabled()) {
      throw new CommandException(
          "no rules are in shadow mode; add shadow_rules to the server's tocsin.yml");
    }
    if (!group.isEmpty()
        && report.comparedAt().isPresent()
        && report.warnings().isEmpty()
        && report.groups().isEmpty()) {
      throw new CommandException("no rule group named \"" + group + "\" is being compared");
    }
    if (globals.wantsJson()) {
      globals.format().json(response);
    } else {
      print(report);
    }
    String verdict = report.verdict();
    if (!check || verdict.equals("matches")) {
      return 0;
    }
    return verdict.equals("differs") ? 2 : 3;
  }

  private void print(ShadowRulesResponse report) {
    PrintStream out = globals.streams().out();
    PrintStream err = globals.streams().err();
    report.warnings().forEach(text -> err.print("Warning: " + text + "\n"));
    report.notes().forEach(text -> err.print("Note: " + text + "\n"));
    if (report.groups().isEmpty()) {
      out.print("No rules have been compared yet.\n");
      return;
    }
    printCauses(report.causes(), out);
    var rules =
        new Table(
            "Group",
            "Mode",
            "Rule",
            "Verdict",
            "Matching",
            "Missing",
            "Extra",
            "Late",
            "Different",
            "Undecided");
    for (ShadowRulesResponse.Group each : report.groups()) {
      for (ShadowRulesResponse.Rule rule : each.rules()) {
        var cells =
            new ArrayList<Object>(List.of(name(each), each.mode(), rule.name(), rule.verdict()));
        RESULTS.forEach(result -> cells.add(rule.counts().getOrDefault(result, 0)));
        rules.values(cells.toArray());
      }
    }
    rules.print(out);
    for (ShadowRulesResponse.Group each : report.groups()) {
      each.rules().forEach(rule -> printFindings(each, rule, out));
    }
    out.print(
        RESULTS.stream()
            .map(result -> report.counts().getOrDefault(result, 0) + " " + result)
            .collect(Collectors.joining(", ", "\n", "\n")));
  }

  private static void printCauses(List<CauseCount> causes, PrintStream out) {
    if (causes.isEmpty()) {
      return;
    }
    out.print("Causes:\n");
    for (CauseCount cause : causes) {
      int rules = cause.rules();
      line(
          out,
          "  %s: %s %s"
              .formatted(
                  cause.reason(),
                  rules == 1 ? "1 rule," : rules + " rules, such as",
                  cause.rule()));
      line(out, "    " + cause.detail());
    }
    out.print("\n");
  }

  /// The copies of a group for several sources have the same name.
  private static String name(ShadowRulesResponse.Group group) {
    String source = SourceGroups.sourceIn(group.file());
    return group.name() + (source.isEmpty() ? "" : " (" + source + ")");
  }

  private static void printFindings(
      ShadowRulesResponse.Group group, ShadowRulesResponse.Rule rule, PrintStream out) {
    List<ShadowRulesResponse.Finding> findings =
        rule.findings().stream().filter(finding -> !finding.result().equals("matching")).toList();
    if (findings.isEmpty()) {
      return;
    }
    out.print("\n");
    line(out, name(group) + " / " + rule.name());
    for (ShadowRulesResponse.Finding finding : findings) {
      String labels =
          finding.labels().entrySet().stream()
              .filter(label -> !Set.of("__name__", "alertname").contains(label.getKey()))
              .map(label -> label.getKey() + "=" + TextNode.valueOf(label.getValue()))
              .collect(Collectors.joining(", ", " {", "}"));
      String subject = finding.subject();
      String time =
          finding
              .until()
              .map(until -> "from " + finding.since() + " to " + until)
              .orElse("since " + finding.since());
      line(
          out,
          "  %s %s%s %s"
              .formatted(finding.result(), subject, subject.equals("rule") ? "" : labels, time));
      String reason = finding.reason();
      line(out, "    " + (reason.isEmpty() ? "" : reason + ": ") + finding.detail());
    }
  }

  /// Names and expressions may contain line breaks.
  private static void line(PrintStream out, String text) {
    out.print(text.replaceAll("\\R", " ") + "\n");
  }
}
