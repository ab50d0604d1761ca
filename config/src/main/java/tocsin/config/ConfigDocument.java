package tocsin.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tocsin.config.variables.Variables;
import tocsin.integration.Sha256;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;

/// An `alertmanager.yml` with its included files merged and its environment variables expanded.
///
/// @param written the main file alone, as it was parsed
/// @param printable the expanded document, without the values of variables that may be secrets
/// @param redaction removes the values of variables from a message
public record ConfigDocument(
    YamlNode written,
    YamlNode expanded,
    YamlNode printable,
    ConfigSources sources,
    UnaryOperator<String> redaction) {
  private static final String EXPAND_ENV = "expand_env";

  /// Expands the variables of a file.
  ///
  /// @param limit if present, the only files and variables that the document may use
  public static ConfigDocument of(
      Path file,
      YamlNode top,
      Map<String, String> environment,
      Optional<ConfigSources> limit,
      Problems problems) {
    if (!(top instanceof Mapping mapping)) {
      return new ConfigDocument(top, top, top, ConfigSources.NONE, UnaryOperator.identity());
    }
    var variables =
        new EnvironmentExpander(
            environment, within(limit.map(ConfigSources::references)), problems);
    boolean expands = Fields.of(top, problems).bool(EXPAND_ENV).orElse(false);
    UnaryOperator<Scalar> expand = expands ? variables::expand : UnaryOperator.identity();
    var includes = new Includes(file, expand, within(limit.map(ConfigSources::includes)), problems);
    Mapping merged = includes.merge(mapping.without(EXPAND_ENV));
    if (mapping.find(EXPAND_ENV).isEmpty()) {
      Variables.warnOfUnexpanded(merged, "write it as ${NAME}, and set expand_env: true", problems);
    } else if (expands) {
      Variables.adviseOnOtherForms(merged, problems);
    }
    YamlNode expanded = expands ? merged.mapScalars(expand) : merged;
    var sources =
        new ConfigSources(
            includes.patterns(),
            List.copyOf(includes.texts().keySet()),
            variables.references(),
            includes.texts().values().stream().map(Sha256::hex).collect(Collectors.joining())
                + variables.checksum(),
            FileUses.find(file, expanded, within(limit.map(ConfigSources::fileUses)), problems));
    YamlNode complete = ZeroValues.apply(expanded, problems);
    YamlNode printable = expands ? printable(merged, expand) : complete;
    return new ConfigDocument(top, complete, printable, sources, variables::redact);
  }

  private static YamlNode printable(Mapping merged, UnaryOperator<Scalar> expand) {
    YamlNode chosen =
        merged.mapScalars(value -> PrintedVariables.choose(value, expand.apply(value)));
    return ZeroValues.apply(chosen, new Problems());
  }

  private static Predicate<String> within(Optional<Set<String>> limit) {
    return item -> limit.isEmpty() || limit.get().contains(item);
  }
}
