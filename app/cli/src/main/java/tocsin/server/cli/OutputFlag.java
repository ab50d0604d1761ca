package tocsin.server.cli;

import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import tocsin.server.cli.command.Globals;

/// Refuses `--output` for the commands that have only one form of output.
final class OutputFlag {
  private static final Set<String> WITHOUT_JSON =
      Set.of(
          "backup",
          "restore",
          "export",
          "check config",
          "check team-routes",
          "check web-config",
          "config routes show",
          "config routes test",
          "template render",
          "promql format",
          "test rules",
          "kubernetes check",
          "kubernetes convert",
          "kubernetes sync",
          "kubernetes sync-rules",
          "outbox retry",
          "silence import",
          "recurring-silence add",
          "outbox drop",
          "tsdb create-blocks-from openmetrics",
          "tsdb create-blocks-from rules");

  private OutputFlag() {}

  static void check(ParseResult parsed, Globals globals) {
    List<CommandLine> commands = parsed.asCommandLineList();
    String name = commands.getLast().getCommandSpec().qualifiedName();
    if (globals.isGivenOutput()
        && !globals.output.equals("simple")
        && WITHOUT_JSON.contains(name.replaceFirst("^tocsin ", ""))) {
      throw new CommandLine.ParameterException(
          commands.getLast(),
          name
              + " has no output format "
              + globals.output
              + (name.contains(" check ") ? "; use tocsin check --format=json PATH" : ""));
    }
  }
}
