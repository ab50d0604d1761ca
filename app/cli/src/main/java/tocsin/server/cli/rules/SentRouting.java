package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tocsin.server.cli.output.Json;

/// What a member needs of an `alertmanager.yml` to replay it: no secret, and no name of a file. A
/// replay sends nothing and renders no message, so it needs neither clients nor templates.
final class SentRouting {
  private static final Set<String> UNUSED =
      Set.of(
          "templates", "tracing", "event_recorder", "http_config", "tls_config", "smtp_tls_config");

  /// These hold the user's own names, of which any may end like a field's.
  private static final Set<String> VERBATIM = Set.of("route", "inhibit_rules", "labels", "details");

  private static final String FILE = "_file";

  private SentRouting() {}

  /// @param printed the configuration as Tocsin prints it, with its secrets hidden
  static String of(String printed) {
    var settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
    return reduced(Json.MAPPER.valueToTree(new Load(settings).loadFromString(printed))).toString();
  }

  private static JsonNode reduced(JsonNode node) {
    if (node instanceof ObjectNode fields) {
      fields.remove(UNUSED);
      for (var field : List.copyOf(fields.properties())) {
        String name = field.getKey();
        if (name.endsWith(FILE)) {
          if (!fields.remove(name).asText("").isEmpty()) {
            fields.put(name.substring(0, name.length() - FILE.length()), "<secret>");
          }
        } else if (!VERBATIM.contains(name)) {
          reduced(field.getValue());
        }
      }
    } else {
      node.forEach(SentRouting::reduced);
    }
    return node;
  }
}
