package tocsin.dispatch;

import java.util.Optional;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.routing.Route;

/// The state before a reload.
///
/// @param held the groups that contained the alert and may still have to resolve it
record PreReloadState(Set<GroupKey> held, Optional<Route> tree) {
  static final PreReloadState NOTHING = new PreReloadState(Set.of(), Optional.empty());

  /// Whether a resolved alert that is in no group was already flushed on this route.
  boolean wasFlushed(Alert end, Route route) {
    return tree.filter(
            old -> old.match(end.labels()).stream().anyMatch(each -> isSame(each, route)))
        .isPresent();
  }

  private static boolean isSame(Route a, Route b) {
    return a.key().equals(b.key())
        && a.receiver().equals(b.receiver())
        && a.ordinal() == b.ordinal()
        && a.groupBy().equals(b.groupBy());
  }
}
