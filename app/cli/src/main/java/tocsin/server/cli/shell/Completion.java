package tocsin.server.cli.shell;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/// Completion with kingpin's protocol: the shell passes the words up to the cursor to
/// `--completion-bash`, and filters the candidates itself.
final class Completion {
  private static final List<String> OUTPUT_FORMATS = List.of("simple", "extended", "json");
  private static final Map<String, List<String>> VALUES =
      Map.of(
          "--log.level",
          List.of("debug", "info", "warn", "error"),
          "--log.format",
          List.of("logfmt", "json"),
          "--output",
          OUTPUT_FORMATS,
          "-o",
          OUTPUT_FORMATS);

  private Completion() {}

  /// The candidates for the last word, one on each line. With none, shells complete file names.
  static String of(CommandLine root, List<String> typed) {
    // Bash passes --flag=value as three words.
    List<String> words = typed.stream().filter(word -> !word.equals("=")).toList();
    String current = words.isEmpty() ? "" : words.getLast();
    String previous = words.size() < 2 ? "" : words.get(words.size() - 2);
    return candidates(CommandTree.find(root, words), previous, current)
        .map(candidate -> candidate + "\n")
        .collect(Collectors.joining());
  }

  private static Stream<String> candidates(CommandLine command, String previous, String current) {
    if (CommandTree.takesValue(command, previous)) {
      return values(previous);
    }
    String flag = current.split("=", 2)[0];
    if (CommandTree.takesValue(command, flag)) {
      return values(flag).map(value -> flag.equals(current) ? value : flag + "=" + value);
    }
    if (current.startsWith("-")) {
      return CommandTree.visibleOptions(command)
          .flatMap(option -> Stream.of(option.names()))
          .filter(name -> name.startsWith("--"));
    }
    return command.getSubcommands().keySet().stream().sorted();
  }

  private static Stream<String> values(String flag) {
    return VALUES.getOrDefault(flag, List.of()).stream();
  }

  static String bashScript(String program) {
    return """
    _PROGRAM() {
      local candidate
      COMPREPLY=()
      while read -r candidate; do
        if [[ $candidate == "$2"* ]]; then COMPREPLY+=("$candidate"); fi
      done < <("${1/#\\~/$HOME}" --completion-bash "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
    }
    complete -o default -F _PROGRAM PROGRAM
    """
        .replace("PROGRAM", program);
  }

  static String zshScript(String program) {
    return """
    #compdef PROGRAM
    _PROGRAM() {
      compadd -- ${(f)"$(${~words[1]} --completion-bash "${(@)words[2,CURRENT]}" 2>/dev/null)"} && return
      compset -P '--*='
      _files
    }
    # The file is either autoloaded from fpath or sourced.
    if [[ $funcstack[1] == _PROGRAM ]]; then _PROGRAM "$@"; else compdef _PROGRAM PROGRAM; fi
    """
        .replace("PROGRAM", program);
  }
}
