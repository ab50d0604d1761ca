package tocsin.server.cli.rules;

import java.util.Set;
import tocsin.yaml.FlowYaml;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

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

  /// Reduces a configuration as Tocsin prints it, with its secrets hidden.
  static String of(String printed) {
    return FlowYaml.of(
        reduced(YamlReader.read("alertmanager.yml", printed, new Problems()).orElseThrow()));
  }

  private static YamlNode reduced(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> scalar;
      case YamlNode.Sequence list ->
          new YamlNode.Sequence(
              list.file(),
              list.line(),
              list.path(),
              list.items().stream().map(SentRouting::reduced).toList());
      case YamlNode.Mapping mapping -> reduced(mapping);
    };
  }

  private static YamlNode reduced(YamlNode.Mapping fields) {
    YamlNode.Mapping kept = fields;
    for (var field : fields.entries().entrySet()) {
      String name = field.getKey();
      YamlNode value = field.getValue().value();
      if (UNUSED.contains(name) || name.endsWith(FILE)) {
        kept = kept.without(name);
        if (value instanceof YamlNode.Scalar file
            && name.endsWith(FILE)
            && !file.text().isEmpty()) {
          kept =
              kept.with(
                  name.substring(0, name.length() - FILE.length()), file.withText("<secret>"));
        }
      } else if (!VERBATIM.contains(name) && !(value instanceof YamlNode.Scalar)) {
        kept = kept.with(name, reduced(value));
      }
    }
    return kept;
  }
}
