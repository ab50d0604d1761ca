package tocsin.config.web;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.http.Pem;
import tocsin.labels.Scope;

/// A validated web configuration.
///
/// @param tls empty for plain HTTP
/// @param headers added to every response
/// @param users the bcrypt hash of each user's password
/// @param roles the roles of those users
/// @param scopes of the users that have one
public record WebConfig(
    Optional<Tls> tls,
    boolean http2,
    Map<String, String> headers,
    Map<String, String> users,
    Map<String, Role> roles,
    Optional<RateLimit> rateLimit,
    Authentication authentication,
    Map<String, Scope> scopes) {
  /// No TLS and no authentication.
  public static final WebConfig OPEN =
      new WebConfig(
          Optional.empty(),
          true,
          Map.of(),
          Map.of(),
          Map.of(),
          Optional.empty(),
          Authentication.NONE);

  /// Copies the maps.
  public WebConfig {
    headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    users = Collections.unmodifiableMap(new LinkedHashMap<>(users));
    roles = Map.copyOf(roles);
    scopes = Map.copyOf(scopes);
  }

  /// A configuration whose password users have no scopes.
  public WebConfig(
      Optional<Tls> tls,
      boolean http2,
      Map<String, String> headers,
      Map<String, String> users,
      Map<String, Role> roles,
      Optional<RateLimit> rateLimit,
      Authentication authentication) {
    this(tls, http2, headers, users, roles, rateLimit, authentication, Map.of());
  }

  /// Whether requests must be authenticated.
  public boolean requiresAuthentication() {
    return !users.isEmpty() || authentication.configured();
  }

  /// Whether requests must be authenticated, or connections need a verified certificate.
  public boolean restrictsAccess() {
    return requiresAuthentication()
        || tls.filter(each -> each.clientAuth() == ClientAuth.REQUIRE_AND_VERIFY).isPresent();
  }

  /// A password user's role. Without any roles every user is an admin; otherwise the default is
  /// viewer.
  public Role role(String user) {
    return roles.isEmpty() ? Role.ADMIN : roles.getOrDefault(user, Role.VIEWER);
  }

  /// A password user's role and scope.
  public Grant grant(String user) {
    return new Grant(role(user), Optional.ofNullable(scopes.get(user)));
  }

  /// The label that all scopes use; empty if no role has a scope.
  public Optional<String> scopeLabel() {
    Stream<Scope> ofGroups =
        Stream.concat(
                authentication.oidc().map(Authentication.Oidc::roles).stream(),
                authentication.proxy().map(Authentication.TrustedProxy::roles).stream())
            .flatMap(mapping ->
                Stream.concat(mapping.scopes().values().stream(), mapping.defaultScope().stream()));
    Stream<Scope> ofTokens =
        authentication.tokens().stream().flatMap(token -> token.scope().stream());
    return Stream.of(scopes.values().stream(), ofTokens, ofGroups)
        .flatMap(each -> each)
        .map(Scope::label)
        .findFirst();
  }

  /// The `tls_server_config` section, with Java's names for protocols, ciphers and groups.
  ///
  /// @param allowedSans if not empty, a client certificate needs one of these names
  /// @param ciphers empty for the defaults
  /// @param groups empty for the defaults
  public record Tls(
      Pem certificate,
      Pem key,
      ClientAuth clientAuth,
      Pem clientAuthorities,
      Set<String> allowedSans,
      List<String> protocols,
      List<String> ciphers,
      List<String> groups,
      boolean preferServerCiphers) {
    /// Copies the collections.
    public Tls {
      allowedSans = Set.copyOf(allowedSans);
      protocols = List.copyOf(protocols);
      ciphers = List.copyOf(ciphers);
      groups = List.copyOf(groups);
    }
  }

  /// Whether a client certificate is requested, required and verified.
  enum ClientAuth {
    NONE(false, false, false),
    REQUEST(true, false, false),
    REQUIRE_ANY(true, true, false),
    VERIFY_IF_GIVEN(true, false, true),
    REQUIRE_AND_VERIFY(true, true, true);

    private final boolean requested;
    private final boolean required;
    private final boolean verified;

    ClientAuth(boolean requested, boolean required, boolean verified) {
      this.requested = requested;
      this.required = required;
      this.verified = verified;
    }

    boolean isRequested() {
      return requested;
    }

    boolean isRequired() {
      return required;
    }

    boolean isVerified() {
      return verified;
    }

    /// Parses `client_auth_type`.
    ///
    /// @throws IllegalArgumentException if the value is unknown
    static ClientAuth of(String name) {
      return switch (name) {
        case "", "NoClientCert" -> NONE;
        case "RequestClientCert" -> REQUEST;
        case "RequireAnyClientCert", "RequireClientCert" -> REQUIRE_ANY;
        case "VerifyClientCertIfGiven" -> VERIFY_IF_GIVEN;
        case "RequireAndVerifyClientCert" -> REQUIRE_AND_VERIFY;
        default ->
            throw new IllegalArgumentException(
                "invalid client auth type \""
                    + name
                    + "\": expected NoClientCert, RequestClientCert,"
                    + " RequireAnyClientCert, VerifyClientCertIfGiven or"
                    + " RequireAndVerifyClientCert");
      };
    }
  }

  /// Allows one request per interval, and up to `burst` at once.
  public record RateLimit(Duration interval, int burst) {}
}
