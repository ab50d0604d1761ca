package tocsin.server.cli;

import picocli.CommandLine;

import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Lists the subcommands for `--help`.
final class CommandList {
    private CommandList() {}

    /// One line for each nested subcommand.
    static String of(CommandLine line) {
        var subcommands = new TreeMap<String, String>();
        add(line, "", subcommands);
        return lines(subcommands);
    }

    private static void add(CommandLine line, String words, SequencedMap<String, String> into) {
        for (Map.Entry<String, CommandLine> each : line.getSubcommands().entrySet()) {
            String subcommand = words + each.getKey();
            if (each.getValue().getSubcommands().isEmpty()) {
                String[] description =
                        each.getValue().getCommandSpec().usageMessage().description();
                into.put(subcommand, description.length == 0 ? "" : firstSentence(description[0]));
            } else {
                add(each.getValue(), subcommand + " ", into);
            }
        }
    }

    private static String firstSentence(String text) {
        return text.split("(?<=\\.) ", 2)[0];
    }

    private static String lines(SequencedMap<String, String> subcommands) {
        int width = subcommands.keySet().stream().mapToInt(String::length).max().orElse(0);
        var text = new StringBuilder();
        subcommands.forEach((subcommand, does) ->
                text.append("  ")
                        .append(subcommand)
                        .repeat(' ', width - subcommand.length() + 2)
                        .append(does)
                        .append('\n'));
        return text.toString();
    }
}
