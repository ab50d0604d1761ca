package tocsin.config.alertmanager;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.ResolvedWhenMuted;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.notify.Notifier;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Decides what a team's integration inherits from the server's `global`. It gets the credentials
/// unless one of its fields could send them elsewhere, and is refused if it needs them then.
///
/// @param all the server's settings
/// @param harmless the same without credentials
record TeamDefaults(Defaults all, Defaults harmless) {
  /// The fields that choose the other end of a connection, or whom it is trusted to be.
  private static final List<String> DESTINATIONS =
      List.of(
          "url",
          "api_url",
          "app_url",
          "webhook_url",
          "smarthost",
          "tls_config.ca",
          "tls_config.server_name",
          "tls_config.insecure_skip_verify",
          "http_config.proxy_url",
          "http_config.http_headers",
          "http_config.tls_config.ca",
          "http_config.tls_config.server_name",
          "http_config.tls_config.insecure_skip_verify");

  Notifier read(IntegrationKind kind, Fields integration) {
    Fields own = Fields.of(integration.node(), new Problems());
    Optional<YamlNode> destination =
        DESTINATIONS.stream()
            .filter(path -> !path.equals("smarthost") || !usesServersSmarthost(own))
            .flatMap(path -> setting(own.node(), path).stream())
            .findFirst();
    if (destination.isEmpty()) {
      return kind.read(integration, all);
    }
    if ((kind.name().equals("email") && needsServersLogin(own))
        || (!isValid(kind, own, harmless) && isValid(kind, own, all))) {
      integration
          .problems()
          .add(
              destination.get(),
              new Diagnostic(
                  "with this field, the credentials in the server's global section cannot be used",
                  "remove it, or give the integration its own"));
    }
    return kind.read(integration, harmless);
  }

  private static Optional<YamlNode> setting(YamlNode integration, String path) {
    Optional<YamlNode> found = Optional.of(integration);
    for (String key : path.split("\\.", -1)) {
      found =
          found.flatMap(node ->
              node instanceof YamlNode.Mapping mapping ? mapping.find(key) : Optional.empty());
    }
    return found.filter(node -> !isOff(path, node));
  }

  private static boolean isOff(String path, YamlNode node) {
    return node instanceof YamlNode.Scalar value
        && (value.isNull()
            || value.text().isEmpty()
            || (path.endsWith("insecure_skip_verify") && value.text().equals("false")));
  }

  private boolean usesServersSmarthost(Fields mail) {
    String own = mail.text("smarthost", "");
    return own.isEmpty() || own.equals(all.texts().get("smtp_smarthost"));
  }

  /// A mail without a login is valid, so only its server would refuse it.
  private boolean needsServersLogin(Fields mail) {
    Map<String, String> global = all.texts();
    if (mail.text("auth_username", "").isEmpty()) {
      return usesServersSmarthost(mail) && !global.getOrDefault("smtp_auth_username", "").isEmpty();
    }
    return Stream.of("auth_password", "auth_secret", "auth_oauth2").noneMatch(mail::has)
        && (all.smtpTokens().isPresent()
            || global.keySet().stream()
                .anyMatch(key -> key.startsWith("smtp_auth_") && GlobalReader.isSecret(key)));
  }

  private static boolean isValid(IntegrationKind kind, Fields integration, Defaults defaults) {
    Fields trial = Fields.of(integration.node(), new Problems());
    var _ = trial.bool("send_resolved");
    var _ = trial.bool(ResolvedWhenMuted.KEY);
    var _ = trial.node(ResolvedWhenMuted.ACTION);
    try {
      var _ = kind.read(trial, defaults);
    } catch (IllegalArgumentException _) {
      return false;
    }
    return trial.problems().isEmpty();
  }
}
