package tocsin.server.http;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.labels.Scope;

/// The authenticated user of a request.
///
/// @param name empty if authentication is off
/// @param grants at least one
public record Caller(String name, List<Grant> grants, Method method) {
  /// The request attribute in which [WebSecurity] stores the caller.
  public static final String ATTRIBUTE = "tocsin.caller";

  /// The caller when no users are configured.
  static final Caller ANONYMOUS = new Caller("", Role.ADMIN);

  /// The caller while the web configuration asks for a login that is not in force.
  public static final Caller STRANGER = new Caller("", Role.SENDER);

  /// How a caller authenticated.
  public enum Method {
    NONE,
    PASSWORD,
    TOKEN,
    PROXY,
    SESSION
  }

  /// Copies the grants.
  public Caller {
    grants = List.copyOf(grants);
  }

  /// A caller without credentials or a scope.
  public Caller(String name, Role role) {
    this(name, List.of(Grant.of(role)), Method.NONE);
  }

  static Caller of(@Nullable Object attribute) {
    return attribute instanceof Caller caller ? caller : ANONYMOUS;
  }

  /// The caller of the current request.
  public static Caller current() {
    return RequestScope.caller();
  }

  /// The highest role that the caller has in any scope.
  public Role role() {
    return Grant.highestRole(grants).orElseThrow();
  }

  /// Where the caller has a role; empty if nowhere.
  public Optional<Grant> grant(Role role) {
    return Grant.combined(grants, role);
  }

  /// Whether the caller may read everything in a scope, whichever tenant the request names.
  public boolean mayRead(Scope scope) {
    return grant(Role.VIEWER)
        .filter(held -> held.includes(new Grant(Role.VIEWER, Optional.of(scope))))
        .isPresent();
  }
}
