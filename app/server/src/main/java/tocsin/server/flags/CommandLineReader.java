package tocsin.server.flags;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.RegexTransformer;
import tocsin.duration.DurationText;
import tocsin.duration.GoDuration;
import tocsin.server.cli.Cli;
import tocsin.server.cli.UnknownArgument;
import tocsin.version.Version;

/// Parses the server's flags with kingpin's syntax and error messages, which scripts may rely on.
public final class CommandLineReader {
  private CommandLineReader() {}

  /// What a command line asks for.
  public sealed interface Request {
    /// Start the server.
    record Serve(Options options) implements Request {}

    /// Print the help and exit with status 0.
    record Help() implements Request {
      /// The help, with only the flags.
      public String text() {
        return definition().getUsageMessage(CommandLine.Help.Ansi.OFF);
      }
    }

    /// Print the text and exit with status 0.
    record Print(String text) implements Request {}

    /// Print the text to standard error and exit with status 1.
    record Refuse(String text) implements Request {}
  }

  /// The server's flags with their defaults, for help and completion.
  public static CommandLine definition() {
    return commandLine(new ServerFlags()).setHelpFactory(Usage::new);
  }

  /// Reads flags.
  public static Request read(String... arguments) {
    var flags = new ServerFlags();
    CommandLine line = commandLine(flags).setUnmatchedArgumentsAllowed(true);
    try {
      var parsed = line.parseArgs(arguments);
      refuseRepeats(parsed);
      var warnings = new ArrayList<>(overridden(parsed));
      for (String flag : connectFlags(parsed.unmatched())) {
        warnings.add(flag + " has no effect: Tocsin does not serve Alertmanager's Connect API");
      }
      if (parsed.isUsageHelpRequested()) {
        return new Request.Help();
      }
      if (flags.version) {
        return new Request.Print(Version.text("tocsin"));
      }
      return new Request.Serve(flags.options(texts(line), warnings, parsed::hasMatchedOption));
    } catch (ParameterException e) {
      return new Request.Refuse(error(reason(e)));
    } catch (IllegalArgumentException e) {
      return new Request.Refuse(error(String.valueOf(e.getMessage())));
    }
  }

  /// A flag of a section may be repeated, as by a chart's `extraArgs`, and its last value counts.
  private static void refuseRepeats(CommandLine.ParseResult parsed) {
    var general = new ArrayList<>(parsed.matchedOptions());
    parsed.commandSpec().mixins().values().forEach(section -> general.removeAll(section.options()));
    for (var flag : general) {
      if (!flag.isMultiValue() && Collections.frequency(general, flag) > 1) {
        throw new IllegalArgumentException(
            "flag '" + flag.longestName().replaceFirst("^-+", "") + "' cannot be repeated");
      }
    }
  }

  /// Returns the names of the Connect API's flags, which are known only by their prefix.
  ///
  /// @throws IllegalArgumentException if there is any other argument, or a flag lacks its value
  private static List<String> connectFlags(List<String> unmatched) {
    var names = new ArrayList<String>();
    for (Iterator<String> rest = unmatched.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      if (!argument.startsWith(InertFlags.CONNECT_PREFIX)) {
        throw new IllegalArgumentException(unknown(argument));
      }
      boolean hasValue =
          argument.contains("=") || (rest.hasNext() && !rest.next().startsWith("--"));
      if (!hasValue) {
        throw new IllegalArgumentException(expectedArgument(argument));
      }
      names.add(argument.split("=", 2)[0]);
    }
    return names;
  }

  private static List<String> overridden(CommandLine.ParseResult parsed) {
    return parsed.matchedOptions().stream()
        .distinct()
        .filter(flag -> !flag.isMultiValue() && Set.copyOf(flag.typedValues()).size() > 1)
        .map(flag ->
            flag.longestName() + " is given more than once, and only its last value has an effect")
        .toList();
  }

  private static final Pattern SIZE = Pattern.compile("(\\d{1,6})([KMGT])i?B");

  /// Allows `--no-` before flag names that contain dots.
  private static final RegexTransformer NEGATION =
      new RegexTransformer.Builder()
          .addPattern("^--no-(\\w[-.\\w]*)$", "--$1", "--[no-]$1")
          .addPattern("^--(\\w[-.\\w]*)$", "--no-$1", "--[no-]$1")
          .build();

  private static CommandLine commandLine(ServerFlags flags) {
    return new CommandLine(flags)
        .setPosixClusteredShortOptionsAllowed(false)
        .setAbbreviatedOptionsAllowed(false)
        .setOverwrittenOptionsAllowed(true)
        .setTrimQuotes(false)
        .setUsageHelpWidth(110)
        .registerConverter(Duration.class, CommandLineReader::duration)
        .registerConverter(Long.TYPE, CommandLineReader::count)
        .setNegatableOptionTransformer(NEGATION);
  }

  private static SequencedMap<String, String> texts(CommandLine line) {
    var texts = new TreeMap<String, String>();
    for (var option : line.getCommandSpec().options()) {
      texts.put(option.longestName().replaceFirst("^-+", ""), Usage.value(option));
    }
    return texts;
  }

  /// A number, or a size as Prometheus writes it: `512MB`, `10GB`, in powers of 1024.
  private static long count(String text) {
    var size = SIZE.matcher(text);
    if (size.matches()) {
      int power = 1 + "KMGT".indexOf(size.group(2));
      return Long.parseLong(size.group(1)) << (10 * power);
    }
    if (!text.matches("-?\\d{1,18}")) {
      throw new CommandLine.TypeConversionException(
          "'" + text + "' is neither a number nor a size such as 512MB or 10GB");
    }
    return Long.parseLong(text);
  }

  /// Alertmanager's flags take `1.5h` and no days, Prometheus's take `15d` and no fractions.
  private static Duration duration(String text) {
    try {
      return DurationText.parse(text);
    } catch (IllegalArgumentException _) {
      return likeAlertmanager(text);
    }
  }

  private static Duration likeAlertmanager(String text) {
    try {
      return GoDuration.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandLine.TypeConversionException(e.getMessage());
    }
  }

  private static String error(String reason) {
    return "tocsin: error: " + reason;
  }

  private static String reason(ParameterException e) {
    return switch (e) {
      case MissingParameterException missing ->
          expectedArgument(flag(missing.getMissing().getFirst()));
      default -> cause(e);
    };
  }

  private static String expectedArgument(String flag) {
    return "expected argument for flag '" + flag + "'";
  }

  private static String flag(@Nullable ArgSpec argument) {
    return argument instanceof CommandLine.Model.OptionSpec option ? option.longestName() : "";
  }

  private static String cause(ParameterException e) {
    String flag = flag(e.getArgSpec());
    return e.getCause() instanceof CommandLine.TypeConversionException conversion
        ? (flag.isEmpty() ? "" : "flag '" + flag + "': ") + conversion.getMessage()
        : String.valueOf(e.getMessage());
  }

  private static String unknown(String argument) {
    var commands = new HashSet<>(Cli.names());
    commands.addAll(List.of("demo", "server", "alertmanager"));
    return UnknownArgument.describe(argument, definition().getCommandSpec(), commands);
  }
}
