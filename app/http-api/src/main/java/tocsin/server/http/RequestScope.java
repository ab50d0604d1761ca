package tocsin.server.http;

import java.util.Objects;
import java.util.Optional;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.labels.Scope;

/// What the request on the current thread may read and change.
///
/// It depends on the role that the route needs: someone who views everything and edits for one team
/// lists all silences, but creates only that team's.
public final class RequestScope {
  /// The request attribute with the [Scope] of the tenant that a request names.
  public static final String TENANT = "tocsin.tenant";

  private static final ScopedValue<RequestScope> CURRENT = ScopedValue.newInstance();

  private final Caller caller;
  private final Optional<Scope> tenant;
  private @Nullable Grant granted;

  private RequestScope(Caller caller, Optional<Scope> tenant) {
    this.caller = caller;
    this.tenant = tenant;
  }

  static <T> T serve(Request request, ScopedValue.CallableOp<T, Exception> handler)
      throws Exception {
    var scope =
        new RequestScope(
            Caller.of(request.getAttribute(Caller.ATTRIBUTE)),
            Optional.ofNullable((Scope) request.getAttribute(TENANT)));
    return ScopedValue.where(CURRENT, scope).call(handler);
  }

  /// Runs work for which [#current] is the given scope, on any thread. It checks no rights: pass
  /// the scope of the request or receiver that the work is done for.
  public static <T, X extends Throwable> T within(
      Optional<Scope> scope, ScopedValue.CallableOp<T, X> work) throws X {
    var fixed = new RequestScope(CURRENT.isBound() ? caller() : Caller.ANONYMOUS, Optional.empty());
    fixed.granted = new Grant(Role.VIEWER, scope);
    return ScopedValue.where(CURRENT, fixed).call(work);
  }

  /// Narrows the current request to a part of its scope, or refuses it if that is not a part.
  public static void narrow(Scope part) {
    RequestScope request = CURRENT.get();
    Grant held = Objects.requireNonNull(request.granted);
    var narrowed = new Grant(held.role(), Optional.of(part));
    if (!held.includes(narrowed)) {
      throw new RoleException(request.caller, held, "this needs it for " + part);
    }
    request.granted = narrowed;
  }

  /// The message for a request that concerns something outside its scope.
  static String refusal(String problem) {
    RequestScope request = CURRENT.get();
    return RoleException.message(request.caller, Objects.requireNonNull(request.granted), problem);
  }

  /// The tenants that the current request names in its header.
  public static Optional<Scope> tenant() {
    return CURRENT.get().tenant;
  }

  static Caller caller() {
    return CURRENT.get().caller;
  }

  /// The scope of the current request; empty if it is unconfined.
  ///
  /// @throws RuntimeException on another thread or before the role was checked, so that a mistake
  ///   reveals nothing
  public static Optional<Scope> current() {
    Grant grant = CURRENT.get().granted;
    if (grant == null) {
      throw new IllegalStateException("the request's role has not been checked");
    }
    return grant.scope();
  }

  /// Checks that the caller has a role, and sets the scope. The server does so for each route; only
  /// a filter that responds before a route is matched has to call this.
  public static void authorize(Role needed, Scoping scoping) {
    RequestScope request = CURRENT.get();
    request.granted = request.grant(needed, scoping);
  }

  private Grant grant(Role needed, Scoping scoping) {
    Grant held =
        Grant.combined(caller.grants(), needed)
            .orElseThrow(() -> new RoleException(caller, needed));
    Grant used = tenant.isPresent() ? new Grant(needed, tenant) : held;
    if (!held.includes(used)) {
      throw new RoleException(caller, held, "this needs it for " + tenant.orElseThrow());
    }
    if (scoping == Scoping.REFUSED && used.scope().isPresent()) {
      throw new RoleException(caller, used, "this concerns all teams");
    }
    return used;
  }
}
