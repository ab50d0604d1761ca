package tocsin.server.cli.command;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import tocsin.config.rules.RuleVariables;

/// The flag by which a command that reads rule files gets the server's `rule_variables`.
public final class RuleVariablesOption {
  @Option(
      names = "--tocsin.config",
      paramLabel = "FILE",
      description = "Expand the rule_variables of this tocsin.yml in rule files.")
  Optional<Path> file = Optional.empty();

  /// The variables that the flag's file lists.
  public RuleVariables read() {
    return readOr(Optional.empty());
  }

  /// The same, or without the flag those of another `tocsin.yml`.
  public RuleVariables readOr(Optional<Path> other) {
    return RuleVariables.of(ConfigFiles.settings(file.or(() -> other)).ruleVariables());
  }
}
