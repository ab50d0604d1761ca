package tocsin.server.configs;

import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.labels.Scope;

/// The owner of stored configuration. Its name is the value of the label of scopes.
///
/// @param name empty for the default tenant, which has no scope
public record Tenant(String name) {
  /// The owner of everything that belongs to no team.
  public static final Tenant DEFAULT = new Tenant("");

  /// What a caller without a scope calls the default tenant.
  public static final String ANONYMOUS = "anonymous";

  /// What Loki and Cortex send when they have no tenants.
  static final Tenant FAKE = new Tenant("fake");

  /// The request header that names a tenant.
  public static final String HEADER = "X-Scope-OrgID";

  static final String SCHEME = "api://";

  private static final Pattern NAME = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9!_.*'()-]{1,150}");

  /// Returns the tenant of that name.
  ///
  /// @throws ConfigException if no tenant can have it
  public static Tenant named(String name) {
    if (!NAME.matcher(name).matches()) {
      throw ConfigException.invalid(
          "invalid tenant: expected one name of 1 to 150 letters, digits and ! - _ . * '"
              + " ( ), other than . and ..");
    }
    return new Tenant(name);
  }

  /// The tenant that a request acts for.
  ///
  /// @param scope where the caller has the role that the request needs; empty for everywhere
  /// @param label the label of scopes
  /// @param asked the name in the request; empty if it has none
  /// @throws ConfigException if the caller may not act for it, or has to name one
  public static Tenant of(Optional<Scope> scope, String label, String asked) {
    if (scope.isEmpty()) {
      return asked.isEmpty() ? DEFAULT : named(asked);
    }
    Scope own = scope.get();
    if (!own.label().equals(label)) {
      throw new ConfigException(
          ConfigException.Kind.FORBIDDEN,
          "the scope %s names no tenant, because scopes.label is %s".formatted(own, label));
    }
    if (asked.isEmpty() && own.onlyValue().isEmpty()) {
      throw new ConfigException(
          ConfigException.Kind.NO_TENANT,
          "no org id: the scope %s has several tenants; name one in %s".formatted(own, HEADER));
    }
    Tenant tenant = named(asked.isEmpty() ? own.values().getFirst() : asked);
    if (!own.values().contains(tenant.name())) {
      throw new ConfigException(
          ConfigException.Kind.FORBIDDEN,
          "the tenant %s is outside the scope %s".formatted(tenant.name(), own));
    }
    return tenant;
  }

  /// Its alerts and series; empty for all.
  public Optional<Scope> scope(String label) {
    return name.isEmpty() ? Optional.empty() : Optional.of(Scope.of(label, name));
  }

  /// What precedes a namespace in the `file` of its groups. No path has two slashes in a row, and
  /// no tenant's name has one, so the result is unique.
  public String filePrefix() {
    return SCHEME + name + "/";
  }

  /// The name in messages.
  @Override
  public String toString() {
    return name.isEmpty() ? ANONYMOUS : name;
  }
}
