package tocsin.server.cli;

import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Lists the subcommands for `--help`.
public final class CommandList {
    private CommandList() {}

    /// Makes a program's help list its subcommands before its flags.
    public static void putFirst(CommandLine program, String flagsHeading) {
        UsageMessageSpec usage = program.getCommandSpec().usageMessage();
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> of(program));
        usage.commandListHeading("%nCommands, each with its own --help:%n")
                .optionListHeading("%n" + flagsHeading + ":%n")
                .sectionKeys(
                        List.of(
                                UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                                UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                                UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING,
                                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                                UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
                                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                                UsageMessageSpec.SECTION_KEY_FOOTER));
    }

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
