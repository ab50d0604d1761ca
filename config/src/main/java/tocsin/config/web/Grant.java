package tocsin.config.web;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;

/// A role, and where it applies.
///
/// @param scope empty for everywhere
public record Grant(Role role, Optional<Scope> scope) {
  private static final List<Role> RANK = List.of(Role.SENDER, Role.VIEWER, Role.EDITOR, Role.ADMIN);

  /// A role that applies everywhere.
  public static Grant of(Role role) {
    return new Grant(role, Optional.empty());
  }

  /// The highest role of any of the grants.
  public static Optional<Role> highestRole(Collection<Grant> grants) {
    return grants.stream().map(Grant::role).max(Comparator.comparingInt(RANK::indexOf));
  }

  /// Where several grants together give a role; empty if nowhere.
  public static Optional<Grant> combined(Collection<Grant> grants, Role needed) {
    return grants.stream()
        .filter(grant -> grant.role().includes(needed))
        .map(Grant::scope)
        .reduce((one, other) -> one.flatMap(first -> other.map(first::union)))
        .map(scope -> new Grant(needed, scope));
  }

  /// Whether this allows all that another does.
  public boolean includes(Grant other) {
    return role.includes(other.role)
        && scope.map(own -> other.scope.filter(own::includes).isPresent()).orElse(true);
  }

  /// For messages: `editor for namespace="shop"`.
  @Override
  public String toString() {
    return role.word() + scope.map(own -> " for " + own).orElse("");
  }
}
