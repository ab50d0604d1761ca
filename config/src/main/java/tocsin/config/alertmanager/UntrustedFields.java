package tocsin.config.alertmanager;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.config.FileUses;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;

/// Keeps the server's files and credentials from a team's configuration.
final class UntrustedFields {
  private static final Set<String> HARMLESS_HTTP =
      Set.of(
          "proxy_url",
          "no_proxy",
          "proxy_from_environment",
          "proxy_connect_header",
          "follow_redirects",
          "enable_http2",
          "tls_config");
  private static final Set<String> HARMLESS_TLS =
      Set.of("ca", "ca_file", "insecure_skip_verify", "min_version", "max_version");

  private UntrustedFields() {}

  /// What `scopes.allow` lets one team use.
  record Allowed(boolean awsRole, boolean proxy) {}

  /// Adds a problem for each field that a team may not use.
  static void check(YamlNode top, Allowed allowed, Problems problems) {
    if (!(top instanceof Mapping mapping)) {
      return;
    }
    var files = new Problems();
    FileUses.find(Path.of("team.yml"), mapping.without("templates"), _ -> false, files);
    for (Problems.Problem use : files.all()) {
      problems.add(
          new Problems.Problem(
              use.file(),
              use.line(),
              use.field(),
              new Diagnostic("files on the server cannot be used here", "give the value inline")));
    }
    var _ = top.mapScalars(value -> checked(value, allowed, problems));
    for (YamlNode receiver : Fields.of(top, new Problems()).items("receivers")) {
      Fields.of(receiver, new Problems())
          .items("sns_configs")
          .forEach(sns -> checkAws(sns, allowed, problems));
    }
  }

  private static Scalar checked(Scalar value, Allowed allowed, Problems problems) {
    if (value.text().equals("<secret>")) {
      problems.add(
          value,
          new Diagnostic("<secret> only stands for a hidden secret", "enter the secret itself"));
    }
    if (!allowed.proxy()
        && value.path().endsWith(".proxy_from_environment")
        && !value.isNull()
        && !value.text().equalsIgnoreCase("false")) {
      problems.add(
          value,
          new Diagnostic(
              "the server's environment cannot be used here",
              "set proxy_url, or ask for scopes.allow.proxy_from_environment"));
    }
    return value;
  }

  private static void checkAws(YamlNode sns, Allowed allowed, Problems problems) {
    Optional<Fields> sigv4 = Fields.of(sns, new Problems()).fields("sigv4");
    boolean hasKey = sigv4.filter(own -> !own.text("access_key", "").isBlank()).isPresent();
    if (sigv4.filter(own -> !own.text("profile", "").isEmpty()).isPresent()) {
      problems.add(
          sns,
          new Diagnostic(
              "the server's AWS credentials cannot be used by profile", "remove sigv4.profile"));
    } else if (!hasKey && !allowed.awsRole()) {
      problems.add(
          sns,
          new Diagnostic(
              "the server's AWS credentials cannot be used here",
              "set sigv4.access_key and sigv4.secret_key, or ask for scopes.allow.aws_role"));
    } else if (!hasKey
        && sigv4.filter(own -> own.has("session_name") || own.has("tags")).isPresent()) {
      // AWS policies can grant rights by either.
      problems.add(
          sns,
          "sigv4.session_name and sigv4.tags cannot be used with the server's AWS"
              + " credentials");
    }
  }

  /// The server's configuration, without the credentials in `global`.
  static YamlNode withoutCredentials(YamlNode server) {
    return change(
        server,
        "global",
        global -> {
          Mapping kept =
              retain(global, key -> !key.startsWith("smtp_auth_") && !GlobalReader.isSecret(key));
          YamlNode smtp =
              change(kept, "smtp_tls_config", tls -> retain(tls, HARMLESS_TLS::contains));
          return change(
              smtp,
              "http_config",
              http ->
                  change(
                      retain(http, HARMLESS_HTTP::contains),
                      "tls_config",
                      tls -> retain(tls, HARMLESS_TLS::contains)));
        });
  }

  private static YamlNode change(YamlNode parent, String key, Function<Mapping, YamlNode> how) {
    return parent instanceof Mapping mapping
            && mapping.find(key).orElse(null) instanceof Mapping child
        ? mapping.with(key, how.apply(child))
        : parent;
  }

  private static Mapping retain(Mapping mapping, Predicate<String> keep) {
    Mapping result = mapping;
    for (String key : mapping.entries().keySet()) {
      result = keep.test(key) ? result : result.without(key);
    }
    return result;
  }
}
