package tocsin.notify;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.nflog.InheritedLog;
import tocsin.nflog.LogKey;
import tocsin.problem.AlarmLabels;
import tocsin.routing.Route;

/// Chooses between the group that `group_by` alone gives, and a tenant's or an alarm's own group.
///
/// Another group key would page again, and open a second incident at the provider. So an alert
/// stays in the group that has notified it until it resolves. Any other gets its own group. A
/// tenant's alert does not while a live member forms no such groups, and would notify it a second
/// time. Members agree, because they decide from replicated state. Confined to the pipeline's loop.
final class GroupChoice {
  private final DeliveryStore store;
  private final BiFunction<String, String, List<DeliveryTarget>> targets;
  private BooleanSupplier formedByAll = () -> true;
  private InheritedLog inherited = (_, _) -> Optional.empty();

  /// @param targets gives those of a group key and a receiver
  GroupChoice(DeliveryStore store, BiFunction<String, String, List<DeliveryTarget>> targets) {
    this.store = store;
    this.targets = targets;
  }

  void formedByAll(BooleanSupplier test) {
    formedByAll = test;
  }

  void inherit(InheritedLog log) {
    inherited = log;
  }

  Labels labelsOf(Route route, Alert alert) {
    List<Labels> possible = route.possibleGroups(alert.labels());
    if (possible.size() == 1) {
      return possible.getFirst();
    }
    for (Labels group : possible) {
      for (DeliveryTarget target : targets.apply(route.groupKey(group), route.receiver())) {
        if (hasNotified(target.key(), alert)) {
          return group;
        }
      }
    }
    return formedByAll.getAsBoolean() || AlarmLabels.isAlarm(alert.labels())
        ? possible.getLast()
        : possible.getFirst();
  }

  private boolean hasNotified(LogKey key, Alert alert) {
    return store.isOpen(key, alert.fingerprint())
        || inherited
            .last(key, List.of(alert))
            .filter(sent -> sent.awaits(alert.fingerprint()))
            .isPresent();
  }
}
