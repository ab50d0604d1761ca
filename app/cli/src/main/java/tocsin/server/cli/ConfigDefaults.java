package tocsin.server.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import tocsin.files.TextFiles;
import tocsin.server.cli.command.CommandException;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Default flag values from Tocsin's and amtool's configuration files. The first file that sets a
/// flag wins, and the command line overrides all.
final class ConfigDefaults implements IDefaultValueProvider {
  private final Map<String, String> flags;

  private ConfigDefaults(Map<String, String> flags) {
    this.flags = Map.copyOf(flags);
  }

  /// Reads the user's and the system's files.
  static ConfigDefaults find() {
    // Java's `user.home` ignores $HOME.
    String home = System.getenv("HOME");
    Path own = Path.of(home == null ? System.getProperty("user.home", "") : home);
    return of(
        List.of(
            own.resolve(".config/tocsin/cli.yml"),
            own.resolve(".config/amtool/config.yml"),
            own.resolve(".config/prometheus/amtool.yml"), // Debian's
            Path.of("/etc/tocsin/cli.yml"),
            Path.of("/etc/amtool/config.yml"),
            Path.of("/etc/prometheus/amtool.yml")));
  }

  /// Reads those of the files that exist.
  static ConfigDefaults of(List<Path> files) {
    var flags = new HashMap<String, String>();
    for (Path file : files) {
      read(file).forEach(flags::putIfAbsent);
    }
    return new ConfigDefaults(flags);
  }

  private static Map<String, String> read(Path file) {
    if (!Files.isRegularFile(file)) {
      return Map.of();
    }
    var flags = new HashMap<String, String>();
    var problems = new Problems();
    try {
      var top = YamlReader.read(file.toString(), TextFiles.read(file), problems);
      if (top.isPresent() && top.get() instanceof YamlNode.Mapping mapping) {
        mapping
            .entries()
            .forEach((key, entry) -> {
              if (entry.value() instanceof YamlNode.Scalar scalar) {
                flags.put(key.equals("comment_required") ? "require-comment" : key, scalar.text());
              } else {
                problems.add(entry.value(), "expected a single value");
              }
            });
      }
    } catch (IOException e) {
      throw new CommandException("cannot read " + file + ": " + e.getMessage());
    }
    if (!problems.isEmpty()) {
      throw new CommandException(problems.report().strip());
    }
    return flags;
  }

  @Override
  public @Nullable String defaultValue(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option)) {
      return null;
    }
    var names = new ArrayList<>(List.of(option.names()));
    return names.stream()
        .filter(name -> name.startsWith("--"))
        .map(name -> flags.get(name.substring(2)))
        .filter(java.util.Objects::nonNull)
        .findFirst()
        .orElse(null);
  }
}
