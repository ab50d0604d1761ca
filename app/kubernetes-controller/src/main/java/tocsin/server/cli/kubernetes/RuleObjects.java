package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tocsin.server.kubernetes.ObjectRef;

/// Reads `PrometheusRule` objects as rule files.
///
/// @param namespaces empty for all
record RuleObjects(KubernetesApi api, List<String> namespaces, String selector) {
  /// The text of each object's spec, by `namespace/name`. Never returns a partial list.
  Map<String, String> list() throws IOException {
    var specs = new TreeMap<String, String>();
    for (String namespace : namespaces.isEmpty() ? List.of("") : namespaces) {
      api.list(
          ObjectKind.RULES,
          namespace,
          selector,
          item -> {
            ObjectRef object = ObjectKind.RULES.ref(item);
            if (ListPage.isOmitted(item)) {
              throw new IOException(object.id() + ": it does not fit into memory");
            }
            if (Nesting.isExcessive(item)) {
              throw new IOException(object.id() + ": " + Nesting.ERROR);
            }
            specs.put(object.namespace() + "/" + object.name(), text(item));
          });
    }
    return specs;
  }

  /// Helm charts render unset durations as empty strings, which the Prometheus Operator omits.
  static String text(JsonNode object) {
    JsonNode spec = object.path("spec").deepCopy();
    for (JsonNode group : spec.path("groups")) {
      removeIfEmpty(group, "interval");
      group.path("rules").forEach(rule -> removeIfEmpty(rule, "for"));
    }
    return spec.toPrettyString();
  }

  private static void removeIfEmpty(JsonNode parent, String key) {
    if (parent instanceof ObjectNode object && "".equals(object.path(key).textValue())) {
      object.remove(key);
    }
  }
}
