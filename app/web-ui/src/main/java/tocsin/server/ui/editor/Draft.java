package tocsin.server.ui.editor;

import java.util.Objects;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;
import tocsin.server.configs.Tenant;
import tocsin.server.ui.page.Fields;

/// The editor's form. It travels with every request, so nothing that was typed is lost.
///
/// @param group empty until a new group is saved
/// @param base the version that the text started from
/// @param rule identifies the rule whose expression is being edited
/// @param last the length of the range to replay
record Draft(
    Tenant tenant,
    String namespace,
    String group,
    String base,
    String text,
    String rule,
    String expression,
    String last,
    String zone) {
  private static final String EXAMPLE =
      """
      name: example
      rules:
        - alert: TargetDown
          expr: up == 0
          for: 5m
          labels:
            severity: warning
      """;

  /// Reads a form, or the parameters of a link.
  static Draft of(Tenant tenant, Fields fields) {
    return new Draft(
        tenant,
        verbatim(fields, "namespace"),
        verbatim(fields, "group"),
        fields.get("base"),
        verbatim(fields, "text"),
        fields.get("rule"),
        fields.get("expression"),
        fields.get("last").isEmpty() ? "7d" : fields.get("last"),
        fields.get("zone"));
  }

  /// White space at the ends matters in names and in YAML.
  private static String verbatim(Fields fields, String name) {
    return Objects.requireNonNullElse(fields.values().getFirst(name), "").replace("\r\n", "\n");
  }

  boolean isNew() {
    return group.isEmpty();
  }

  /// Requires that it is not new.
  DocumentKey key() {
    return DocumentKey.group(tenant, namespace, group);
  }

  /// With the newest text of a history, even if the group has been deleted since.
  Draft openedAt(History history) {
    String newest =
        history.versions().stream()
            .flatMap(each -> each.content().stream())
            .map(Content::text)
            .findFirst()
            .orElse(EXAMPLE);
    return withText(newest).basedOn(group, history.version());
  }

  Draft withText(String other) {
    return new Draft(tenant, namespace, group, base, other, rule, "", last, zone);
  }

  Draft basedOn(String name, String version) {
    return new Draft(tenant, namespace, name, version, text, rule, expression, last, zone);
  }
}
