package tocsin.server.http.security;

import java.util.List;
import java.util.Optional;
import tocsin.config.web.Authentication.RoleMapping;
import tocsin.server.http.Caller;
import tocsin.server.http.Caller.Method;

/// The result of authenticating a request.
sealed interface Access {
  record Granted(Caller caller) implements Access {}

  /// The credentials are missing or wrong.
  record Unauthenticated() implements Access {}

  record Forbidden(String reason) implements Access {}

  /// Too many password checks are waiting.
  record Busy() implements Access {}

  static Access byGroups(String user, List<String> groups, RoleMapping roles, Method method) {
    return Optional.of(roles.grantsOf(groups))
        .filter(grants -> !grants.isEmpty())
        .<Access>map(grants -> new Granted(new Caller(user, grants, method)))
        .orElseGet(() ->
            new Forbidden("user \"%s\" is in no group that group_roles lists".formatted(user)));
  }
}
