package tocsin.config.web;

import java.util.List;
import java.util.Optional;
import tocsin.config.web.Widenings.Widening;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;
import tocsin.yaml.YamlNode.Sequence;

/// Keeps blank and missing settings from widening access unnoticed. They are what a file looks like
/// while it is saved, or after a template found no value.
///
/// A reload rejects them. A start accepts them with a warning, because upstream accepts them.
///
/// @param top empty if the file has no document
record BlankSettings(String file, Optional<YamlNode> top, Problems problems) {
  private static final List<String> RESTRICTIONS =
      List.of(
          "basic_auth_users",
          "tls_server_config",
          "tls_server_config.client_auth_type",
          "tls_server_config.client_ca",
          "tls_server_config.client_ca_file",
          "tls_server_config.client_allowed_sans",
          "rate_limit");

  void warn() {
    if (isBlankFile()) {
      problems.warn(new Problem(file, 0, "", "the file is empty, so anyone has full access"));
    }
    for (String setting : RESTRICTIONS) {
      find(setting)
          .filter(BlankSettings::isBlank)
          .ifPresent(node -> problems.warn(node, "is empty, so it restricts nothing"));
    }
  }

  void checkReload(WebConfig previous, WebConfig next) {
    if (isBlankFile() && !previous.equals(WebConfig.OPEN)) {
      problems.add(
          new Problem(
              file,
              0,
              "",
              new Diagnostic("the file is empty", "write {} to turn authentication off")));
      return;
    }
    for (Widening widening : Widenings.between(previous, next)) {
      check(widening);
    }
  }

  private void check(Widening widening) {
    String setting = widening.setting();
    if (isExplicitlyOpen() || isDeliberate(widening)) {
      problems.warn(
          new Problem(file, 0, setting, "access is wider than before: " + widening.effect()));
    } else if (setting.isEmpty()) {
      problems.add(
          new Problem(
              file,
              0,
              "",
              new Diagnostic(
                  "no way to log in is left",
                  "to turn authentication off, write {} or restart without a last valid copy")));
    } else {
      problems.add(
          new Problem(
              file,
              find(setting).map(YamlNode::line).orElse(0),
              setting,
              new Diagnostic(
                  "is empty or missing, which would widen access (%s)".formatted(widening.effect()),
                  "give it a value, or restart without a last valid copy")));
    }
  }

  private boolean isDeliberate(Widening widening) {
    String setting = widening.setting();
    if (setting.isEmpty() || (widening.needsValue() && find(setting).isEmpty())) {
      return false;
    }
    for (String path = setting;
        !path.isEmpty();
        path = path.substring(0, Math.max(0, path.lastIndexOf('.')))) {
      if (find(path).filter(BlankSettings::isBlank).isPresent()) {
        return false;
      }
    }
    return true;
  }

  private boolean isBlankFile() {
    return top.isEmpty() || top.get().isNull();
  }

  private boolean isExplicitlyOpen() {
    return top.orElse(null) instanceof Mapping mapping && mapping.entries().isEmpty();
  }

  private Optional<YamlNode> find(String setting) {
    Optional<YamlNode> node = top;
    for (String key : setting.split("\\.", -1)) {
      node =
          node.flatMap(
              each -> each instanceof Mapping mapping ? mapping.find(key) : Optional.empty());
    }
    return node;
  }

  private static boolean isBlank(YamlNode node) {
    return switch (node) {
      case Scalar scalar -> scalar.isNull() || scalar.text().isBlank();
      case Sequence list -> list.items().isEmpty();
      case Mapping mapping -> mapping.entries().isEmpty();
    };
  }
}
