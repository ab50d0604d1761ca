package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.oncall.GroupFlush;
import tocsin.oncall.ReceiverGraph;
import tocsin.routing.Route;

/// Decides from routing and muting which alerts need a person. Confined to the pipeline's loop.
record EscalatingAlerts(DeliveryStore store, TargetResolver targets) {
  private static final Duration MAX_REFRESH = Duration.ofHours(1);

  /// Updates the timers of a flush's alerts, whatever will become of its notifications.
  void flushed(Flush flush) {
    Route route = flush.route();
    String receiver = route.receiver();
    if (!store.escalations().escalates(receiver) || DirectAlerts.isHandoff(flush.key())) {
      // It may have had steps, and may get them back.
      Instant now = store.loop().now();
      store
          .escalations()
          .recordResolved(
              flush.key(),
              receiver,
              flush.alerts().stream()
                  .filter(alert -> alert.isResolved(now))
                  .map(Alert::fingerprint)
                  .collect(Collectors.toSet()));
      return;
    }
    Set<Fingerprint> firing = of(flush);
    List<Alert> muted =
        flush.alerts().stream()
            .filter(alert -> !firing.contains(alert.fingerprint()) && isMuted(alert, flush))
            .toList();
    store
        .escalations()
        .flushed(
            new GroupFlush(
                flush.key(),
                receiver,
                firing,
                muted.stream().map(Alert::fingerprint).collect(Collectors.toSet()),
                flush.now(),
                route.groupInterval(),
                Collections.min(List.of(route.repeatInterval(), MAX_REFRESH)),
                (alert, group) -> !routes(alert, group, receiver).isEmpty()));
    countAsUnsent(flush.key(), route, muted, flush.now());
  }

  /// Stops the steps of silenced alerts, since a short silence can end before the next flush.
  void stop(Predicate<Alert> isSilenced) {
    store
        .escalations()
        .stop(
            isSilenced,
            (group, receiver, alerts) ->
                routes(alerts.getFirst(), group, receiver).stream()
                    .findFirst()
                    .ifPresent(route -> countAsUnsent(group, route, alerts, store.loop().now())));
  }

  /// Whoever was paged for a muted alert is paged again when its steps return to them. A receiver
  /// that still gets the alert by another route is left alone.
  private void countAsUnsent(String group, Route route, List<Alert> muted, Instant scheduled) {
    if (muted.isEmpty()) {
      return;
    }
    var paged = new ArrayList<>(targets.escalations(group, route.receiver()));
    if (store.escalations().reach().isFirstStep(route.receiver())) {
      paged.addAll(targets.primaries(group, route.receiver()));
    }
    for (DeliveryTarget target : paged) {
      LogKey key = target.key();
      Set<Fingerprint> notified = store.log().last(key).map(LogEntry::notified).orElse(Set.of());
      store.recordUnsent(
          key,
          muted.stream()
              .filter(alert -> notified.contains(alert.fingerprint()))
              .filter(alert -> isMuted(alert, targets.routes(alert, key), scheduled))
              .map(Alert::fingerprint)
              .collect(Collectors.toSet()),
          route.repeatInterval());
    }
  }

  /// A day and a night route can share their timers, so one that mutes is not enough.
  private boolean isMuted(Alert alert, Flush flush) {
    return !alert.isResolved(store.loop().now())
        && isMuted(alert, routes(alert, flush.key(), flush.route().receiver()), flush.now());
  }

  private boolean isMuted(Alert alert, List<Route> routes, Instant scheduled) {
    Muting muting = targets.rules().muting();
    return routes.stream()
        .allMatch(route -> muting.mutedBy(alert, route, scheduled, store.loop().now()).isPresent());
  }

  private List<Route> routes(Alert alert, String group, String receiver) {
    return targets.routes(alert, group, route -> route.receiver().equals(receiver));
  }

  /// The alerts of a flush for which steps may be sent now.
  Set<Fingerprint> of(Flush flush) {
    Instant now = store.loop().now();
    var ids = new HashSet<Fingerprint>();
    for (Alert alert : flush.alerts()) {
      Alert latest = store.alerts().apply(alert.fingerprint());
      if (!alert.isResolved(now)
          && (latest == null || !latest.isResolved(now) || latest.isExpired(now))
          && !targets.rules().muting().isHeld(alert, flush.route())
          && !isMuted(alert, List.of(flush.route()), flush.now())) {
        ids.add(alert.fingerprint());
      }
    }
    return ids;
  }

  /// By receiver, the alerts for which every step and fallback has failed.
  ///
  /// @param undelivered the pending deliveries. A receiver without steps has no timers, so it is
  ///   found among these, and only if it has a fallback
  /// @param hasGroup whether a route leads to a group key and receiver
  Map<String, Set<Alert>> failed(
      Collection<LogKey> undelivered, BiPredicate<String, String> hasGroup) {
    Map<String, Set<Alert>> failed = store.escalations().failed(hasGroup);
    ReceiverGraph reach = store.escalations().reach();
    undelivered.stream()
        .filter(
            key -> reach.fallback(key.receiver()).isPresent() && !reach.escalates(key.receiver()))
        .filter(key -> hasGroup.test(key.group(), key.receiver()))
        .forEach(key ->
            store
                .undelivered(key)
                .filter(entry ->
                    store
                        .escalations()
                        .chain(key.group(), key.receiver(), Labels.EMPTY, entry.since())
                        .hasFailed())
                .stream()
                .flatMap(entry -> entry.firing().stream())
                .flatMap(id -> Stream.ofNullable(store.alerts().apply(id)))
                .filter(alert ->
                    !alert.isResolved(store.loop().now())
                        && store.escalations().acks().of(alert).isEmpty())
                .forEach(alert ->
                    failed.computeIfAbsent(key.receiver(), _ -> new HashSet<>()).add(alert)));
    return failed;
  }
}
