package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.Receipts;
import tocsin.routing.Route;

/// Treats a call or an SMS that reached nobody like a refusal, if a route names its receiver. It
/// becomes a dead letter, which leads to another attempt, the fallback and an alarm. A person's
/// contacts need none of that, because their escalation goes on. Confined to the pipeline's loop.
///
/// @param liveRoutes the routes that have a group with a given key
/// @param flush flushes the group of an entry now
record MissedCalls(
    Receipts receipts,
    DeliveryStore store,
    TargetResolver targets,
    Function<String, List<Route>> liveRoutes,
    Consumer<Outbox.Entry> flush) {

  /// Applies the outcome of a receipt. One member does this.
  void ended(Receipt receipt) {
    if (receipt.state().failure().isPresent()) {
      receipt.groups().keySet().stream()
          .sorted()
          .forEach(group -> missed(receipt.logKey(group), receipt));
    }
  }

  private void missed(LogKey key, Receipt receipt) {
    Optional<Instant> since = since(key);
    if (since.isEmpty() || receipts.of(key).anyMatch(each -> each.at().isAfter(receipt.at()))) {
      return;
    }
    Set<Fingerprint> lost = unattended(key, receipt);
    store.recordUnsent(key, lost, route(key).orElseThrow().repeatInterval());
    store
        .outbox()
        .failed(
            key,
            new Outbox.Failure(
                OutboxEntry.State.DEAD,
                since.get(),
                1,
                SendResult.FailureReason.OTHER.label(),
                receipt.text()),
            new Outbox.Contents(lost, Set.of(), List.of()));
    if (since.get().equals(receipt.at())) {
      targets
          .fallback(key.receiver())
          .ifPresent(fallback -> flushAt(key, since.get().plus(fallback.after())));
    }
  }

  private void flushAt(LogKey key, Instant due) {
    Duration left = store.loop().now().until(due);
    store
        .loop()
        .after(
            left.isPositive() ? left : Duration.ZERO,
            () -> {
              if (since(key).isPresent()) {
                store
                    .outbox()
                    .of(key)
                    .ifPresent(entry -> flush.accept(new Outbox.Entry(key, entry)));
              }
            });
  }

  /// Since when every call about alerts that still need attention has been missed. A call that has
  /// no outcome yet does not end that.
  Optional<Instant> since(LogKey key) {
    Optional<Instant> since =
        receipts
            .of(key)
            .filter(each -> each.state() != Receipt.State.OPEN)
            .sorted(Comparator.comparing(Receipt::at).reversed())
            .takeWhile(
                each -> each.state().failure().isPresent() && !unattended(key, each).isEmpty())
            .map(Receipt::at)
            .min(Comparator.naturalOrder());
    boolean counts =
        since.isPresent()
            && route(key).isPresent()
            && !(targets.followUp(key).orElse(null) instanceof FollowUp.Alarm);
    return counts ? since : Optional.empty();
  }

  private Optional<Route> route(LogKey key) {
    return liveRoutes.apply(key.group()).stream()
        .filter(route -> route.receiver().equals(key.receiver()))
        .findFirst();
  }

  /// The alerts of a call that still fire, and that nobody has acknowledged.
  private Set<Fingerprint> unattended(LogKey key, Receipt receipt) {
    return receipt.groups().getOrDefault(key.group(), Set.of()).stream()
        .filter(id -> {
          Alert alert = store.alerts().apply(id);
          return alert != null
              && !alert.isResolved(store.loop().now())
              && (!alert.startsAt().isAfter(receipt.newestStart()) || alert.hasNoStart())
              && store.escalations().acks().of(alert).isEmpty();
        })
        .collect(Collectors.toSet());
  }
}
