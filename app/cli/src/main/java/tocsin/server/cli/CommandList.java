package tocsin.server.cli;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Lists the subcommands for `--help`, by topic.
public final class CommandList {
  private static final List<Topic> TOPICS =
      List.of(
          new Topic(
              "Alerts", "ack", "alert", "explain", "history", "noise", "note", "page", "resolve"),
          new Topic("Silences", "recurring-silence", "silence", "silence-policy"),
          new Topic("Receivers and on-call", "on-call", "outbox", "receiver"),
          new Topic(
              "Checking a change", "check", "check-config", "replay", "schema", "template", "test"),
          new Topic(
              "Running a cluster", "backup", "cluster", "demo", "problems", "restore", "retire"),
          new Topic("Switching from Alertmanager, and back", "export", "shadow"),
          new Topic("Configuration", "config", "kubernetes", "rules"),
          new Topic("Samples and queries", "promql", "query", "sources", "tsdb"));

  /// @param commands the first words of its subcommands
  private record Topic(String heading, Set<String> commands) {
    Topic(String heading, String... commands) {
      this(heading, Set.of(commands));
    }
  }

  private CommandList() {}

  /// Makes a program's help list its subcommands before its flags.
  static void putFirst(CommandLine program) {
    UsageMessageSpec usage = program.getCommandSpec().usageMessage();
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> of(program));
    usage
        .optionListHeading("%nFlags of all commands:%n")
        .sectionKeys(
            List.of(
                UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
                UsageMessageSpec.SECTION_KEY_OPTION_LIST));
  }

  /// A heading for each topic, and an indented line for each nested subcommand.
  public static String of(CommandLine program) {
    var remaining = new TreeMap<String, String>();
    add(program, "", remaining);
    int width = remaining.keySet().stream().mapToInt(String::length).max().orElse(0);
    var text = new StringBuilder("\nAll commands, each with its own --help:\n");
    for (Topic topic : TOPICS) {
      var own = new TreeMap<>(remaining);
      own.keySet().removeIf(words -> !topic.commands().contains(words.split(" ", 2)[0]));
      remaining.keySet().removeAll(own.keySet());
      text.append(section(topic.heading(), own, width));
    }
    return text.append(section("Other commands", remaining, width)).toString();
  }

  private static void add(CommandLine line, String words, SortedMap<String, String> into) {
    for (Map.Entry<String, CommandLine> each : line.getSubcommands().entrySet()) {
      String subcommand = words + each.getKey();
      if (each.getValue().getSubcommands().isEmpty()) {
        String[] description = each.getValue().getCommandSpec().usageMessage().description();
        into.put(subcommand, description.length == 0 ? "" : firstSentence(description[0]));
      } else {
        add(each.getValue(), subcommand + " ", into);
      }
    }
  }

  private static String firstSentence(String text) {
    return text.split("(?<=\\.) ", 2)[0];
  }

  private static String section(String heading, Map<String, String> subcommands, int width) {
    var text = new StringBuilder(subcommands.isEmpty() ? "" : "\n" + heading + "\n");
    subcommands.forEach((subcommand, does) ->
        text.append("  ")
            .append(subcommand)
            .repeat(' ', width - subcommand.length() + 2)
            .append(does)
            .append('\n'));
    return text.toString();
  }
}
