package tocsin.notify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.incident.IncidentKey;
import tocsin.nflog.LogKey;
import tocsin.oncall.Page;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.DeliveryPolicy;
import tocsin.receipt.FollowUp;
import tocsin.routing.Route;

/// Finds the primary, fallback and escalation targets of a group in the current configuration.
final class TargetResolver {

  private final DeliveryStore store;
  private final GroupChoice groups;
  private final Function<LogKey, Optional<Instant>> pendingSince;
  private Notifications.Rules rules;
  private Optional<Route> tree = Optional.empty();

  /// @param pendingSince since when a notification has been waiting, if one is
  TargetResolver(
      DeliveryStore store,
      Notifications.Rules rules,
      Function<LogKey, Optional<Instant>> pendingSince) {
    this.rules = rules;
    this.store = store;
    this.groups = new GroupChoice(store, this::all);
    this.pendingSince = pendingSince;
  }

  GroupChoice groups() {
    return groups;
  }

  Notifications.Rules rules() {
    return rules;
  }

  void use(Notifications.Rules newRules) {
    rules = newRules;
  }

  void use(Route newTree) {
    tree = Optional.of(newTree);
  }

  /// The targets that a flush concerns now, primary ones first.
  List<DeliveryTarget> of(Flush flush) {
    String receiver = flush.route().receiver();
    var targets = new ArrayList<>(primaries(flush.key(), receiver));
    Set<String> others = store.escalations().receivers(receiver);
    for (DeliveryTarget target : fallbacks(flush.key(), receiver)) {
      // With steps, the fallback is among the others and gets its resolutions as they do.
      if ((!flush.alerts().isEmpty() && isOverdue(flush))
          || (others.isEmpty() && isUnfinished(target))) {
        targets.add(target);
      }
    }

    Map<String, Page> due = others.isEmpty() ? Map.of() : duePages(flush);
    for (String other : others) {
      Page page = due.get(other);
      var role = new DeliveryTarget.Escalation(page == null ? "" : page.describe(receiver));
      for (DeliveryTarget target : integrations(flush.key(), other, role)) {
        if (page != null || isUnfinished(target)) {
          targets.add(target);
        }
      }
    }
    return targets;
  }

  private boolean isUnfinished(DeliveryTarget target) {
    return pendingSince.apply(target.key()).isPresent() || store.isOutstanding(target.key());
  }

  /// One page that is due for each receiver that has any.
  private Map<String, Page> duePages(Flush flush) {
    Function<Alert, List<Page>> pages = duePagesByAlert(flush);
    var byReceiver = new HashMap<String, Page>();
    for (Alert alert : flush.alerts()) {
      pages.apply(alert).forEach(page -> byReceiver.putIfAbsent(page.receiver(), page));
    }
    return byReceiver;
  }

  private Function<Alert, List<Page>> duePagesByAlert(Flush flush) {
    return store.escalations().duePages(flush.key(), flush.route().receiver());
  }

  private static IncidentKey incident(Flush flush) {
    return new IncidentKey(flush.key(), flush.route().receiver());
  }

  EscalatingAlerts escalating() {
    return new EscalatingAlerts(store, this);
  }

  /// When a step last asked for another notification of a key.
  Optional<Instant> lastStep(LogKey key, Flush flush) {
    return store.escalations().escalates(flush.route().receiver())
        ? store.escalations().lastStep(incident(flush), key.receiver(), escalating().of(flush))
        : Optional.empty();
  }

  /// Whether `repeat_interval` applies to a target. It does not to a fallback once the primary
  /// receiver has recovered, or to a person whose shift has ended.
  boolean getsRepeats(LogKey key, DeliveryTarget.Role role, Flush flush) {
    return role instanceof DeliveryTarget.Primary
        || flush.alerts().stream().anyMatch(wants(key, role, flush));
  }

  /// Since when a group has been waiting for any integration of a receiver.
  Optional<Instant> pendingSince(String group, String receiver) {
    return primaries(group, receiver).stream()
        .flatMap(target -> pendingSince.apply(target.key()).stream())
        .min(Comparator.naturalOrder());
  }

  /// The follow-up of a key's integration, if it has one.
  Optional<FollowUp> followUp(LogKey key) {
    Receiver receiver = rules.receivers().get(key.receiver());
    for (Integration each : receiver == null ? List.<Integration>of() : receiver.integrations()) {
      if (each.index() == key.index() && each.name().equals(key.integration())) {
        return each.followUp();
      }
    }
    return Optional.empty();
  }

  /// Every target that a group of this receiver can have.
  List<DeliveryTarget> all(String group, String receiver) {
    var targets = new ArrayList<>(primaries(group, receiver));
    targets.addAll(fallbacks(group, receiver));
    targets.addAll(escalations(group, receiver));
    return targets;
  }

  List<DeliveryTarget> escalations(String group, String receiver) {
    var targets = new ArrayList<DeliveryTarget>();
    for (String other : store.escalations().receivers(receiver)) {
      targets.addAll(integrations(group, other, new DeliveryTarget.Escalation("")));
    }
    return targets;
  }

  List<DeliveryTarget> fallbacks(String group, String receiver) {
    if (DirectAlerts.isHandoff(group)) {
      return List.of();
    }
    return fallback(receiver)
        .map(fallback -> integrations(group, fallback.receiver(), new DeliveryTarget.Fallback()))
        .orElse(List.of());
  }

  List<DeliveryTarget> primaries(String group, String receiver) {
    return integrations(group, receiver, new DeliveryTarget.Primary());
  }

  private List<DeliveryTarget> integrations(
      String group, String receiver, DeliveryTarget.Role role) {
    Receiver found = rules.receivers().get(receiver);
    return found == null
        ? List.of()
        : found.integrations().stream()
            .map(each -> DirectAlerts.isHandoff(group) ? each.withoutResolutions() : each)
            .map(each -> new DeliveryTarget(each.key(group, receiver), each, role))
            .toList();
  }

  /// The integration of a key, unless a reload removed it.
  Optional<DeliveryTarget> find(LogKey key) {
    return primaries(key.group(), key.receiver()).stream()
        .filter(target -> target.key().equals(key))
        .findFirst();
  }

  Optional<DeliveryPolicy.Fallback> fallback(String receiver) {
    return reach().fallback(receiver);
  }

  boolean isPersonal(String receiver) {
    return reach().isPersonal(receiver);
  }

  private ReceiverGraph reach() {
    return store.escalations().reach();
  }

  /// Which alerts a target needs now, besides those that it has already been sent.
  Predicate<Alert> wants(LogKey key, DeliveryTarget.Role role, Flush flush) {
    return switch (role) {
      case DeliveryTarget.Primary _ -> _ -> true;
      case DeliveryTarget.Fallback _ -> {
        boolean overdue = isOverdue(flush);
        yield _ -> overdue;
      }
      case DeliveryTarget.Escalation _ -> {
        Function<Alert, List<Page>> pages = duePagesByAlert(flush);
        yield alert ->
            pages.apply(alert).stream().anyMatch(page -> page.receiver().equals(key.receiver()));
      }
    };
  }

  /// Whether an integration of the route's receiver has been pending for longer than its fallback
  /// allows.
  boolean isOverdue(Flush flush) {
    String receiver = flush.route().receiver();
    Optional<Instant> limit =
        fallback(receiver).map(fallback -> store.loop().now().minus(fallback.after()));
    return limit.isPresent()
        && pendingSince(flush.key(), receiver)
            .filter(since -> !since.isAfter(limit.get()))
            .isPresent();
  }

  /// Whether groups of a route can notify the receiver of a key, in any role.
  boolean reaches(Route route, LogKey key) {
    return route.receiver().equals(key.receiver())
        || (reach().others(route.receiver()).contains(key.receiver()) && find(key).isPresent());
  }

  /// The routes that lead an alert to a key. Routes with equal matchers share their group keys.
  List<Route> routes(Alert alert, LogKey key) {
    return routes(alert, key.group(), route -> reaches(route, key));
  }

  List<Route> routes(Alert alert) {
    return tree.map(root -> root.match(alert.labels())).orElse(List.of());
  }

  List<Route> routes(Alert alert, String group, Predicate<Route> wanted) {
    return routes(alert).stream()
        .filter(route ->
            wanted.test(route) && route.groupKey(groups.labelsOf(route, alert)).equals(group))
        .toList();
  }
}
