package tocsin.config.web;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.variables.Variables;
import tocsin.config.web.Authentication.BearerToken;
import tocsin.config.web.Authentication.Oidc;
import tocsin.config.web.Authentication.RoleMapping;
import tocsin.config.web.Authentication.TrustedProxy;
import tocsin.http.Cidr;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.labels.Scope;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;

/// Reads the sections `bearer_tokens`, `oidc` and `trusted_proxy`.
final class AuthenticationReader {
  private static final Duration DEFAULT_SESSION = Duration.ofHours(12);

  private final HttpConfigReader http;
  private final boolean checkFiles;
  private final GrantReader grants;

  AuthenticationReader(Path file, boolean checkFiles, GrantReader grants) {
    this.grants = grants;
    this.http = new HttpConfigReader(file.resolveSibling(""));
    this.checkFiles = checkFiles;
  }

  Authentication read(Fields top) {
    return new Authentication(
        Stream.of("bearer_tokens", "oidc", "trusted_proxy").anyMatch(top::has),
        top.fields("bearer_tokens").map(this::tokens).orElse(List.of()),
        top.fields("oidc").map(this::oidc),
        top.fields("trusted_proxy").map(this::proxy));
  }

  private List<BearerToken> tokens(Fields section) {
    var tokens = new ArrayList<BearerToken>();
    for (String name : section.keys()) {
      if (name.isBlank() || !(section.node(name).orElse(null) instanceof Mapping entry)) {
        // The name is not quoted, because it may be the token.
        YamlNode at = section.node();
        int line = at instanceof Mapping all ? all.find(name).orElse(at).line() : at.line();
        section
            .problems()
            .add(
                new Problem(
                    at.file(),
                    line,
                    at.path(),
                    "expected a name with token or token_file, such as grafana:"
                        + " {token_file: FILE}"));
        continue;
      }
      Fields fields = Fields.of(entry, section.problems());
      Secret token = strongSecret(fields, "token");
      if (tokens.stream().anyMatch(other -> other.token().equals(token))) {
        section.problem(name, "another entry has the same token");
      }
      tokens.add(
          new BearerToken(
              name,
              token,
              fields.parsed("role", Role::of).orElse(Role.VIEWER),
              grants.scope(fields)));
      fields.done("bearer_tokens");
    }
    return tokens;
  }

  private Oidc oidc(Fields fields) {
    require(fields, "issuer");
    require(fields, "client_id");
    var oidc =
        new Oidc(
            fields.parsed("issuer", AuthenticationReader::issuer).orElse(""),
            fields.text("client_id", ""),
            clientSecret(fields),
            fields.has("scopes") ? fields.texts("scopes") : List.of("profile", "email"),
            fields
                .text("username_claim")
                .map(List::of)
                .orElse(List.of("preferred_username", "email", "sub")),
            fields.text("groups_claim", "groups"),
            roles(fields),
            strongSecret(fields, "session_secret"),
            fields.duration("session_duration").orElse(DEFAULT_SESSION),
            http.read(fields, "http_config", HttpSettings.DEFAULT));
    if (oidc.sessionDuration().toMinutes() < 1) {
      fields.problem("session_duration", "must be at least 1m");
    }
    if (oidc.roles().groups().isEmpty()) {
      fields.withoutEffect("set group_roles", "groups_claim");
    }
    fields.done("oidc");
    return oidc;
  }

  private static String issuer(String text) {
    URI url = WebUrl.parse(text);
    if (!WebUrl.isHttp(url)
        || WebUrl.host(url).isEmpty()
        || WebUrl.login(url).isPresent()
        || url.getRawQuery() != null) {
      throw new IllegalArgumentException(
          "expected an http or https URL without credentials or a query");
    }
    return url.toString();
  }

  private Optional<Secret> clientSecret(Fields fields) {
    Optional<Secret> secret = http.secret(fields, "client_secret");
    try {
      if (checkFiles && secret.isPresent() && secret.get().reveal().isEmpty()) {
        fields.problem("client_secret_file", "the file is empty");
      }
    } catch (IOException e) {
      fields.problem("client_secret_file", String.valueOf(e.getMessage()));
    }
    return secret;
  }

  private Secret strongSecret(Fields fields, String key) {
    Secret secret = http.secret(fields, key).orElse(null);
    if (secret == null) {
      fields.problem(key, "missing one of %s or %s_file".formatted(key, key));
      return Secret.of("");
    }
    boolean inline = secret.file().isEmpty();
    try {
      if (inline || checkFiles) {
        Variables.warnOfPlaceholder(
            fields.node(inline ? key : key + "_file").orElseThrow(),
            Authentication.revealLong(secret),
            fields.problems());
      }
    } catch (IOException e) {
      fields.problem(inline ? key : key + "_file", String.valueOf(e.getMessage()));
    }
    return secret;
  }

  private TrustedProxy proxy(Fields fields) {
    require(fields, "user_header");
    var proxy =
        new TrustedProxy(
            addresses(fields),
            fields.parsed("user_header", AuthenticationReader::headerName).orElse(""),
            fields.parsed("groups_header", AuthenticationReader::headerName),
            fields.text("groups_separator", ","),
            roles(fields));
    if (proxy.groupsHeader().isEmpty() && !proxy.roles().groups().isEmpty()) {
      fields.problem("group_roles", "requires groups_header");
    }
    if (proxy.groupsSeparator().isEmpty()) {
      fields.problem("groups_separator", "must not be empty");
    }
    if (proxy.roles().groups().isEmpty()) {
      fields.withoutEffect("set group_roles", "groups_header", "groups_separator");
    }
    fields.done("trusted_proxy");
    return proxy;
  }

  private static List<Cidr> addresses(Fields fields) {
    List<String> texts = fields.texts("addresses");
    if (texts.isEmpty()) {
      fields.problem("addresses", "missing addresses: list the proxy's IP addresses");
    }
    var ranges = new ArrayList<Cidr>();
    for (String text : texts) {
      try {
        ranges.add(Cidr.parse(text));
      } catch (IllegalArgumentException e) {
        fields.problem("addresses", String.valueOf(e.getMessage()));
      }
    }
    return List.copyOf(ranges);
  }

  private static String headerName(String text) {
    if (!text.matches("[\\w.-]+")) {
      throw new IllegalArgumentException("expected a header name, found \"" + text + "\"");
    }
    return text;
  }

  private RoleMapping roles(Fields fields) {
    var groups = new HashMap<String, Role>();
    var scopes = new HashMap<String, Scope>();
    fields
        .fields("group_roles")
        .ifPresent(section -> {
          for (String group : section.keys()) {
            if (section.node(group).isEmpty()) {
              require(section, group);
            }
            grants
                .read(section, group)
                .ifPresent(grant -> {
                  groups.put(group, grant.role());
                  grant.scope().ifPresent(scope -> scopes.put(group, scope));
                });
          }
        });
    if (!fields.has("group_roles") && !fields.has("default_role")) {
      fields.problem("group_roles", "no user has access: set group_roles or default_role");
    }
    Optional<Grant> others = grants.read(fields, "default_role");
    return new RoleMapping(
        Map.copyOf(groups),
        others.map(Grant::role),
        Map.copyOf(scopes),
        others.flatMap(Grant::scope));
  }

  private static void require(Fields fields, String key) {
    if (fields.text(key, "").isBlank()) {
      fields.problem(key, "missing a value for " + key);
    }
  }
}
