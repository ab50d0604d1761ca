package tocsin.server.files;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.settings.Settings;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;

/// `tocsin.yml`, which is read first because it names other files.
///
/// @param path empty if the server has none
public record OwnFile(Optional<Path> path, String text, Settings settings) {
  /// The defaults.
  public static final OwnFile NONE = new OwnFile(Optional.empty(), "", Settings.DEFAULTS);

  /// Parses the file. The result must not be applied if problems were added.
  public static OwnFile read(Path path, String text, Problems problems) {
    return new OwnFile(Optional.of(path), text, Settings.read(path, text, problems));
  }

  /// The patterns of the server's rule files, beginning with those of its flags.
  public List<String> ruleGlobs(List<String> flags) {
    return Stream.concat(flags.stream(), settings.ruleFiles().stream()).toList();
  }

  /// A message about a key such as `storage.groups[0]`, with its file and line.
  public Problem describe(String key, Diagnostic message) {
    return new Problem(path.map(Path::toString).orElse("tocsin.yml"), line(key), key, message);
  }

  /// Whether the file has such a key.
  public boolean sets(String key) {
    return line(key) > 0;
  }

  private int line(String key) {
    return line(settings.document(), key);
  }

  private static int line(YamlNode node, String key) {
    Stream<YamlNode> children =
        switch (node) {
          case YamlNode.Scalar _ -> Stream.empty();
          case YamlNode.Sequence list -> list.items().stream();
          case YamlNode.Mapping mapping ->
              mapping.entries().values().stream().map(YamlNode.Entry::value);
        };
    return node.path().equals(key)
        ? node.line()
        : children
            .filter(child -> key.startsWith(child.path()))
            .mapToInt(child -> line(child, key))
            .max()
            .orElse(0);
  }
}
