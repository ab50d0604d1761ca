package tocsin.config;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tocsin.yaml.YamlNode;

/// Finds the keys of `alertmanager.yml` that only Tocsin has, and for which Alertmanager refuses
/// the file.
public final class OwnKeys {
  /// Alertmanager reads these, although it never prints them.
  private static final Set<String> OLDER_NAMES = Set.of("bearer_token", "bearer_token_file");

  private OwnKeys() {}

  /// Their names in a valid configuration, sorted.
  public static Set<String> in(YamlNode top) {
    var found = new TreeSet<String>();
    collect("config", top, found);
    return found;
  }

  private static void collect(String shape, YamlNode node, Set<String> found) {
    if (node instanceof YamlNode.Sequence sequence) {
      sequence.items().forEach(item -> collect(shape, item, found));
    } else if (node instanceof YamlNode.Mapping mapping) {
      for (String key : mapping.entries().keySet()) {
        Optional<Shapes.Field> field = Shapes.field(shape, key);
        if (field.isEmpty() && !OLDER_NAMES.contains(key)) {
          found.add(key);
        }
        field
            .filter(each -> each.isBlock() || each.isBlocks())
            .ifPresent(block ->
                mapping.find(key).ifPresent(inner -> collect(block.shape(), inner, found)));
      }
    }
  }
}
