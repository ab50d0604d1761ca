package tocsin.server.cli.shell;

import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tocsin.version.Version;

/// Formats a program's flags and subcommands as a manual page in roff.
final class ManPage {
  private final StringBuilder page = new StringBuilder();

  private ManPage() {}

  static String of(CommandLine program) {
    var manual = new ManPage();
    manual.program(program);
    return manual.page.toString();
  }

  private void program(CommandLine program) {
    String name = program.getCommandName();
    page.append(".TH %s 1 \"\" \"Tocsin %s\"\n.ad l\n".formatted(name, Version.TOCSIN));
    add(
        ".SH NAME",
        name,
        "-",
        String.join(" ", program.getCommandSpec().usageMessage().description()));
    add(".SH SYNOPSIS", name, "[COMMAND] [FLAGS] [ARGUMENTS]");
    page.append(".SH OPTIONS\n");
    options(CommandTree.visibleOptions(program));
    page.append(".SH COMMANDS\n");
    CommandTree.leaves(program).forEach(this::command);
    page.append(".SH \"OPTIONS COMMON TO COMMANDS\"\n");
    CommandTree.leaves(program)
        .findFirst()
        .ifPresent(
            command -> options(CommandTree.visibleOptions(command).filter(OptionSpec::inherited)));
  }

  private void command(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    add(".SS " + spec.qualifiedName(), spec.usageMessage().description());
    spec.positionalParameters().forEach(each -> item(each.paramLabel(), each.description()));
    options(
        CommandTree.visibleOptions(command)
            .filter(option -> !option.inherited() && !option.usageHelp() && !option.versionHelp()));
  }

  private void options(Stream<OptionSpec> options) {
    options.forEach(option -> {
      String value = option.arity().min() > 0 ? "=" + option.paramLabel() : "";
      item(String.join(", ", option.names()) + value, option.description());
    });
  }

  private void item(String term, String... description) {
    add(".TP\n.B " + escape(term), description);
  }

  private void add(String request, String... text) {
    page.append(request).append('\n').append(escape(String.join(" ", text))).append('\n');
  }

  private static String escape(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^[.']", "\\\\&$0");
  }
}
