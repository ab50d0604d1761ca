package tocsin.config.web;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Scope;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Reads the roles and scopes of one web configuration.
final class GrantReader {
  private static final String SCOPE = "scope";

  /// A user can have several grants, whose scopes can be combined only if they share a label.
  private @Nullable String label;

  /// Reads `editor` or `{role: editor, scope: {namespace: shop}}`.
  Optional<Grant> read(Fields parent, String key) {
    if (!(parent.node(key).orElse(null) instanceof YamlNode.Mapping mapping)) {
      return parent.parsed(key, Role::of).map(Grant::of);
    }
    Fields fields = Fields.of(mapping, parent.problems());
    if (fields.node("role").isEmpty()) {
      fields.problem("role", "missing a value for role");
    }
    Optional<Scope> scope = scope(fields);
    Optional<Grant> grant = fields.parsed("role", Role::of).map(role -> new Grant(role, scope));
    fields.done("a role binding");
    return grant;
  }

  /// Reads `scope`. A blank one is an error, because it would otherwise allow everything.
  Optional<Scope> scope(Fields binding) {
    if (!binding.has(SCOPE)) {
      return Optional.empty();
    }
    Fields fields = binding.fields(SCOPE).orElse(null);
    if (fields == null || fields.keys().size() != 1) {
      binding.problem(
          SCOPE, "expected one label with its values, such as {namespace: [shop, cart]}");
      return Optional.empty();
    }
    String name = fields.keys().iterator().next();
    if (label != null && !label.equals(name)) {
      binding.problem(SCOPE, "all scopes must use one label, and another uses " + label);
    }
    label = name;
    List<String> values =
        fields.node(name).orElse(null) instanceof YamlNode.Sequence
            ? fields.texts(name)
            : fields.text(name).stream().toList();
    try {
      return Optional.of(new Scope(name, values));
    } catch (IllegalArgumentException e) {
      fields.problem(name, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }
}
