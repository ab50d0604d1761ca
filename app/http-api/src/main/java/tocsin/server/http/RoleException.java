package tocsin.server.http;

import tocsin.config.web.Grant;
import tocsin.config.web.Role;

/// The caller lacks the required role.
final class RoleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  RoleException(Caller caller, Role needed) {
    super(
        caller.equals(Caller.STRANGER)
            ? "the web configuration seems to ask for a login or for client certificates, but is"
                + " not in force, so only senders are served: the member's log says what to correct"
            : "user \"%s\" has the role %s, and this needs the role %s: see %s in the web configuration"
                .formatted(caller.name(), caller.role().word(), needed.word(), setting(caller)));
  }

  /// The caller has the role, but in too narrow a scope.
  RoleException(Caller caller, Grant held, String problem) {
    super(message(caller, held, problem));
  }

  static String message(Caller caller, Grant held, String problem) {
    return "user \"%s\" has the role %s, and %s".formatted(caller.name(), held, problem);
  }

  /// The key of the web configuration that gives a caller its role.
  private static String setting(Caller caller) {
    return switch (caller.method()) {
      case NONE, PASSWORD -> "roles";
      case TOKEN -> "bearer_tokens";
      case PROXY, SESSION -> "group_roles";
    };
  }
}
