package tocsin.jepsen.release.surface;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import tocsin.duration.DurationText;

/// Subcommands, flags (hidden ones too) with their defaults, and the keys of the CLI's
/// configuration files.
final class CommandSurface {
  private static final List<String> CONFIG_FILES =
      List.of(
          ".config/tocsin/cli.yml", ".config/amtool/config.yml", ".config/prometheus/amtool.yml");
  private static final String UNKNOWN_FLAG = "--no-such-flag";

  private final Listing listing = new Listing();

  private CommandSurface() {}

  static Listing observe() throws IOException {
    var surface = new CommandSurface();
    surface.server();
    surface.subcommands();
    surface.configFiles();
    return surface.listing;
  }

  private void server() {
    describe("tocsin", OfflineProbe.run("--help"));
    for (String name : List.of("server", "alertmanager", "demo", "amtool", "promtool")) {
      var result = OfflineProbe.run(name, "--help").getParseResult();
      if (result.isUsageHelpRequested() && result.unmatched().isEmpty()) {
        listing.add("tocsin " + name, "command");
      }
    }
  }

  private void subcommands() {
    for (String name : OfflineProbe.run("help").getSubcommands().keySet()) {
      // Main decides which words are subcommands, so each is requested by name.
      CommandLine command = OfflineProbe.run(name, "--help").getSubcommands().get(name);
      if (command != null) {
        describe("tocsin " + name, command);
      }
    }
  }

  private void describe(String name, CommandLine command) {
    listing.add(name, "command");
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String flag : option.names()) {
        if (flag.startsWith("--") && !option.usageHelp()) {
          listing.add(name, flag + " defaults to " + defaultOf(option));
        }
        if (option.arity().min() == 0) {
          listing.add(name, flag);
        }
        if (option.arity().max() > 0) {
          listing.add(name, flag + "=VALUE");
        }
        if (option.isMultiValue()) {
          listing.add(name, flag + " repeated");
        }
        if (option.negatable()) {
          listing.add(
              name,
              command.getNegatableOptionTransformer().makeNegative(flag, command.getCommandSpec()));
        }
      }
    }
    if (!command.getCommandSpec().positionalParameters().isEmpty()) {
      listing.add(name, "arguments");
    }
    if (!command.getSubcommands().isEmpty()) {
      defaultSubcommand(name);
    }
    command.getSubcommands().forEach((word, child) -> describe(name + " " + word, child));
  }

  /// The declared default, which no configuration file of this machine can change.
  private static String defaultOf(OptionSpec option) {
    Object value = option.defaultValue() != null ? option.defaultValue() : option.initialValue();
    String text =
        switch (value) {
          case null -> "";
          case Optional<?> optional -> optional.map(String::valueOf).orElse("");
          case Map<?, ?> map when map.isEmpty() -> "";
          case Duration duration -> DurationText.format(duration);
          case Collection<?> items ->
              items.stream().map(String::valueOf).collect(Collectors.joining(","));
          default -> value.toString();
        };
    return '"' + text + '"';
  }

  /// `tocsin alert` means `tocsin alert query`. The unknown flag keeps it from running.
  private void defaultSubcommand(String group) {
    String[] words = (group.substring("tocsin ".length()) + " " + UNKNOWN_FLAG).split(" ", -1);
    List<String> parsed = OfflineProbe.run(words).getParseResult().originalArgs();
    if (parsed.size() > words.length) {
      listing.add(group, "defaults to " + parsed.get(words.length - 1));
    }
  }

  /// Sets each key to its own name, and lists the flags that receive such a default.
  private void configFiles() throws IOException {
    var keys = new TreeSet<String>();
    options(OfflineProbe.run("help"))
        .flatMap(option -> Stream.of(option.names()))
        .filter(flag -> flag.startsWith("--"))
        .forEach(flag -> keys.add(flag.substring(2)));
    configFile(CONFIG_FILES.getFirst(), keys);
    for (String file : CONFIG_FILES) {
      configFile(file, Set.of("alertmanager.url", "comment_required"));
    }
  }

  private void configFile(String file, Set<String> keys) throws IOException {
    OfflineProbe.write(
        file, keys.stream().map(key -> key + ": key " + key).collect(Collectors.joining("\n")));
    options(OfflineProbe.run("help"))
        .map(OptionSpec::defaultValueString)
        .filter(value -> value.startsWith("key "))
        .forEach(value -> listing.add("~/" + file, value));
    Files.delete(Path.of(file));
  }

  private static Stream<OptionSpec> options(CommandLine command) {
    return Stream.concat(
        command.getCommandSpec().options().stream(),
        command.getSubcommands().values().stream().flatMap(CommandSurface::options));
  }
}
