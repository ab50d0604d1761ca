package tocsin.server.http.security;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Authentication.Oidc;

/// Finds the user's name and groups among the claims of an OpenID Connect provider.
record UserClaims(Map<String, Object> claims, Oidc config) {
  private static final int MAX_LISTED = 20;

  /// Whether the UserInfo endpoint has nothing to add.
  boolean isComplete() {
    return find(claims, config.usernameClaims().getFirst()) != null && hasGroups();
  }

  /// Whether the user has a name and the right role even without UserInfo.
  boolean isSufficient() {
    return findName().isPresent() && hasGroups();
  }

  private boolean hasGroups() {
    return config.roles().groups().isEmpty() || find(claims, config.groupsClaim()) != null;
  }

  /// Whether the provider refers to the groups instead of listing them, as Microsoft Entra ID does
  /// above 200.
  boolean hasGroupOverage() {
    return !hasGroups()
        && ((claims.get("_claim_names") instanceof Map<?, ?> names
                && names.containsKey(config.groupsClaim()))
            || (config.groupsClaim().equals("groups")
                && String.valueOf(claims.get("hasgroups")).equals("true")));
  }

  String name() throws LoginException {
    return findName()
        .orElseThrow(() ->
            new LoginException(
                403, "the provider sent no verified user name in " + config.usernameClaims()));
  }

  /// Skips an email address that the provider marks as unverified.
  private Optional<String> findName() {
    boolean unverified = String.valueOf(claims.get("email_verified")).equals("false");
    for (String claim : config.usernameClaims()) {
      if (find(claims, claim) instanceof String name
          && !name.isBlank()
          && !(claim.equals("email") && unverified)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /// Only the groups that have a role, because a user can have more than fit into a cookie.
  List<String> mappedGroups() {
    return groups().stream().filter(config.roles().groups()::containsKey).toList();
  }

  /// Says which groups the provider sent, or that it sent no such claim.
  String describeGroups() {
    if (find(claims, config.groupsClaim()) == null) {
      return "the provider sent no claim \"%s\" in the ID token or UserInfo; add it at the provider, or set groups_claim"
          .formatted(config.groupsClaim());
    }
    List<String> groups = groups();
    int listed = Math.min(MAX_LISTED, groups.size());
    return "the provider sent the groups "
        + groups.subList(0, listed)
        + (listed < groups.size() ? " and " + (groups.size() - listed) + " more" : "");
  }

  private List<String> groups() {
    Object value = find(claims, config.groupsClaim());
    Stream<?> groups = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
    return groups.map(Objects::toString).toList();
  }

  /// Tries the literal name first, and then a dotted path such as `realm_access.roles`.
  private static @Nullable Object find(Map<?, ?> claims, String name) {
    int dot = name.indexOf('.');
    if (!claims.containsKey(name)
        && dot > 0
        && claims.get(name.substring(0, dot)) instanceof Map<?, ?> nested) {
      return find(nested, name.substring(dot + 1));
    }
    return claims.get(name);
  }
}
