package tocsin.server.cli;

import picocli.CommandLine;

import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Every verb with what it does, for those who ask for help.
final class CommandList {
    private CommandList() {}

    /// A line for each verb below a command, of whatever depth.
    static String of(CommandLine line) {
        var verbs = new TreeMap<String, String>();
        add(line, "", verbs);
        return lines(verbs);
    }

    private static void add(CommandLine line, String words, SequencedMap<String, String> into) {
        for (Map.Entry<String, CommandLine> each : line.getSubcommands().entrySet()) {
            String verb = words + each.getKey();
            if (each.getValue().getSubcommands().isEmpty()) {
                String[] description =
                        each.getValue().getCommandSpec().usageMessage().description();
                into.put(verb, description.length == 0 ? "" : firstSentence(description[0]));
            } else {
                add(each.getValue(), verb + " ", into);
            }
        }
    }

    private static String firstSentence(String text) {
        return text.split("(?<=\\.) ", 2)[0];
    }

    private static String lines(SequencedMap<String, String> verbs) {
        int width = verbs.keySet().stream().mapToInt(String::length).max().orElse(0);
        var text = new StringBuilder();
        verbs.forEach((verb, does) ->
                text.append("  ")
                        .append(verb)
                        .repeat(' ', width - verb.length() + 2)
                        .append(does)
                        .append('\n'));
        return text.toString();
    }
}
