package tocsin.config.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.config.variables.Variables;
import tocsin.http.Cidr;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.labels.Scope;

/// The authentication methods that Tocsin adds to upstream's `basic_auth_users`.
///
/// @param configured whether the file has any of their sections, even an empty one, so that
///   removing the last token does not turn authentication off
public record Authentication(
    boolean configured,
    List<BearerToken> tokens,
    Optional<Oidc> oidc,
    Optional<TrustedProxy> proxy) {
  /// The minimum length of a bearer token or session secret.
  public static final int MIN_SECRET_LENGTH = 16;

  private static final Pattern SECRET_LIKE = Pattern.compile("[^.]{" + MIN_SECRET_LENGTH + ",}");

  static final Authentication NONE =
      new Authentication(false, List.of(), Optional.empty(), Optional.empty());

  /// Copies the tokens.
  public Authentication {
    tokens = List.copyOf(tokens);
  }

  /// Reads a token or session secret for use.
  ///
  /// @throws IOException if its file cannot be read, or it can be guessed
  public static String revealStrong(Secret secret) throws IOException {
    String text = revealLong(secret);
    if (Variables.isPlaceholder(text)) {
      throw new IOException(Variables.ADMITS_NOBODY.text());
    }
    return text;
  }

  /// Reads a token or session secret to validate a file. A placeholder passes, because it must
  /// close one way in, and not keep the member from starting.
  ///
  /// @throws IOException if its file cannot be read, or it is too short
  public static String revealLong(Secret secret) throws IOException {
    if (secret.file().filter(Authentication::isMisplacedSecret).isPresent()) {
      throw new IOException(
          "cannot read the secret file: it does not exist, and its name looks like a"
              + " secret; an inline secret needs the key without _file");
    }
    String text = secret.reveal().strip();
    if (text.length() < MIN_SECRET_LENGTH) {
      throw new IOException(
          "the secret must have at least %d characters".formatted(MIN_SECRET_LENGTH));
    }
    return text;
  }

  private static boolean isMisplacedSecret(Path file) {
    return SECRET_LIKE.matcher(String.valueOf(file.getFileName())).matches() && !Files.exists(file);
  }

  /// An entry of `bearer_tokens`.
  public record BearerToken(String name, Secret token, Role role, Optional<Scope> scope) {

    /// What the token allows.
    public Grant grant() {
      return new Grant(role, scope);
    }
  }

  /// The `oidc` section.
  ///
  /// @param clientSecret empty for a public client
  /// @param usernameClaims the first one that is present names the user
  public record Oidc(
      String issuer,
      String clientId,
      Optional<Secret> clientSecret,
      List<String> scopes,
      List<String> usernameClaims,
      String groupsClaim,
      RoleMapping roles,
      Secret sessionSecret,
      Duration sessionDuration,
      HttpSettings http) {}

  /// The `trusted_proxy` section.
  public record TrustedProxy(
      List<Cidr> addresses,
      String userHeader,
      Optional<String> groupsHeader,
      String groupsSeparator,
      RoleMapping roles) {}

  /// Maps groups to roles.
  ///
  /// @param defaultRole for users in none of the groups; empty to deny them access
  /// @param scopes of the groups that have one
  public record RoleMapping(
      Map<String, Role> groups,
      Optional<Role> defaultRole,
      Map<String, Scope> scopes,
      Optional<Scope> defaultScope) {

    /// The grants of a user's groups, or else the default. There are none without access.
    public List<Grant> grantsOf(Collection<String> memberships) {
      var grants = new ArrayList<Grant>();
      for (String group : memberships) {
        Role role = groups.get(group);
        if (role != null) {
          grants.add(new Grant(role, Optional.ofNullable(scopes.get(group))));
        }
      }
      return grants.isEmpty()
          ? defaultRole.map(role -> new Grant(role, defaultScope)).stream().toList()
          : List.copyOf(grants);
    }
  }
}
