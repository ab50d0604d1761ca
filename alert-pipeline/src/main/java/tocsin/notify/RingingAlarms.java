package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.receipt.Receipt;

/// Decides when an alarm may stop. Confined to the pipeline's loop.
record RingingAlarms(
    DeliveryStore store, TargetResolver targets, Peers peers, Predicate<Alert> silenced) {
  /// For this long after a request, an alert that is unknown may be on its way to this member.
  private static final Duration IN_TRANSIT = Duration.ofMinutes(1);

  /// Whether each alert of a receipt is acknowledged by hand, silenced or resolved.
  boolean mayStop(Receipt receipt) {
    return receipt.groups().values().stream()
        .flatMap(Set::stream)
        .allMatch(id -> isHandled(id, receipt));
  }

  /// In a minority, an alert may have expired only because its sender reaches other members.
  private boolean isHandled(Fingerprint id, Receipt receipt) {
    Instant now = store.loop().now();
    boolean knowsAll = peers.isInMajority() && peers.isInformed();
    Alert alert = store.alerts().apply(id);
    if (alert == null) {
      return knowsAll && receipt.at().plus(IN_TRANSIT).isBefore(now);
    }
    return (alert.isResolved(now) && (knowsAll || !alert.isExpired(now)))
        || store.escalations().acks().of(alert).filter(ack -> !ack.isJoined()).isPresent()
        || silenced.test(alert);
  }

  /// An alert that fires again before its group's next flush would count as already notified,
  /// although its alarm has stopped. This makes it count as new.
  void stopping(Receipt receipt) {
    receipt
        .groups()
        .forEach((group, ids) -> {
          LogKey key = receipt.logKey(group);
          List<Alert> resolved =
              ids.stream()
                  .flatMap(id -> Stream.ofNullable(store.alerts().apply(id)))
                  .filter(alert -> alert.isResolved(store.loop().now()))
                  .toList();
          resolved.stream()
              .flatMap(alert -> targets.routes(alert, key).stream())
              .findFirst()
              .ifPresent(route ->
                  store.recordUnsent(
                      key,
                      resolved.stream().map(Alert::fingerprint).collect(Collectors.toSet()),
                      route.repeatInterval()));
        });
  }
}
