package tocsin.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool.Description;
import tocsin.alert.EventLabels;
import tocsin.alert.Severity;
import tocsin.alerts.AlertStore;
import tocsin.cluster.ClusterView;
import tocsin.duration.Instants;
import tocsin.events.EventRecord.Resolution;
import tocsin.events.EventRecord.Span;
import tocsin.events.EventRecord.Trigger;
import tocsin.incident.Acknowledgements;
import tocsin.incident.continuity.Outages;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.loop.Slices;

/// Accepts the events of senders. Confined to the pipeline's loop.
///
/// An event changes an ordinary alert with a distant end, and the [EventRecord] of its key, which
/// decides the order. Its result completes once both are durable and every live peer has the
/// record, or has not answered for longer than clocks may differ. So unless members are cut off
/// from each other, the order of two events is never in doubt.
public final class Events {
  private static final Logger LOG = LoggerFactory.getLogger(Events.class);
  private static final String SEVERITY = "severity";

  private final Dependencies dependencies;
  private final EventLoop loop;
  private final AlertStore store;
  private final EventRecords records;
  private final EventAlerts alerts;
  private final WebhookEvents webhooks;

  /// The senders that this member has been configured with. One that only its peers have may be
  /// new, and keeps its alerts.
  private final Set<String> known;

  /// The parts of the pipeline that it uses.
  ///
  /// @param arrivals hears of each alert that a sender has sent
  public record Dependencies(
      EventLoop loop,
      ClusterView cluster,
      AlertStore alerts,
      EventRecords records,
      Acknowledgements acks,
      Outages outages,
      RefusedEvents refusals,
      Consumer<Alert> arrivals) {}

  /// A trigger's terms.
  ///
  /// @param remark explains an expiry that is not the sender's `timeout`
  record Terms(Duration lifetime, String remark, Optional<WebhookOrigin> origin) {}

  public Events(Dependencies dependencies) {
    this.dependencies = dependencies;
    loop = dependencies.loop();
    store = dependencies.alerts();
    records = dependencies.records();
    alerts = new EventAlerts(loop, dependencies.cluster(), store, records);
    webhooks = new WebhookEvents(this, records, loop);
    known = records.sendersTo(dependencies.cluster().self());
    // Some events have no record. A client of Alertmanager's API may use the label too, but its
    // alerts have an end of their own, or expire soon.
    Instant soon = loop.now().plus(Duration.ofHours(1));
    store.forEach(each -> {
      Alert alert = each.alert();
      boolean isEvent = EventLabels.isEvent(alert.labels()) && alert.timedOut();
      if (isEvent && !alert.isResolved(soon) && store.isOnlyOwn(each)) {
        known.add(alert.labels().get(EventLabels.SENDER));
      }
    });
  }

  /// Opens or updates the alert of an event in PagerDuty's format. Completes with false if a limit
  /// has refused it.
  ///
  /// @param event with the labels of a new alert
  /// @param isNewKey whether Tocsin has made up the `dedup_key`, so that no earlier event has it
  public CompletableFuture<Boolean> trigger(
      EventSender sender, Description event, boolean isNewKey) {
    if (isNewKey) {
      Instant now = loop.now();
      return put(EventText.firing(event, now, now, now.plus(sender.timeout()), ""));
    }
    return trigger(
        EventKey.in(event.labels()).orElseThrow(),
        event,
        new Terms(sender.timeout(), "", Optional.empty()));
  }

  /// An open alert keeps its labels, unless the severity is worse. Another alert then replaces it,
  /// and pages.
  CompletableFuture<Boolean> trigger(EventKey key, Description event, Terms terms) {
    Labels labels = store.uniqueLabels(event.labels());
    List<Alert> open = open(key, labels);
    // A webhook has its severity in the key, so only an edit of the sender's labels changes it.
    Optional<Alert> continued =
        open.stream()
            .filter(each -> terms.origin().isPresent() || rank(each.labels()) <= rank(labels))
            .min(Comparator.comparingInt(each -> rank(each.labels())));
    Labels chosen = continued.map(Alert::labels).orElse(labels);
    Instant at = nextTime(key, labels);
    Instant time = Instants.unlessFromFuture(at, loop.now());
    Instant start =
        continued
            .filter(each -> !mayHaveEndedSinceBackup(each, terms))
            .map(each -> Instants.earlier(each.startsAt(), time))
            .orElse(time);
    Alert alert =
        EventText.firing(
            new Description(chosen, event.annotations(), event.generatorUrl()),
            start,
            time,
            time.plus(terms.lifetime()),
            terms.remark());
    CompletableFuture<Boolean> stored = put(alert);
    Alert result = store.get(alert.fingerprint());
    if (result == null || !result.updatedAt().equals(time)) {
      return stored; // refused, which must leave the open alerts firing
    }
    var writes = new ArrayList<CompletableFuture<?>>();
    var trigger = new Trigger(at, alert.fingerprint(), alert.endsAt(), terms.origin(), false);
    writes.add(
        records.put(key, records.get(key).triggered(dependencies.cluster().self(), trigger)));
    String reason =
        continued.isPresent()
            ? EventText.REPLACED
            : "Replaced by an alert with the severity " + chosen.get(SEVERITY) + ".";
    for (Alert other : open) {
      if (!other.labels().equals(chosen)) {
        writes.add(endUnlessOpen(other, reason, at));
      }
    }
    return all(writes).thenCompose(_ -> stored);
  }

  /// A resolution between a backup and its restore is lost. Only a sender's own start can show that
  /// the incident is still the same.
  private boolean mayHaveEndedSinceBackup(Alert open, Terms terms) {
    Optional<Instant> sentStart = terms.origin().flatMap(WebhookOrigin::start);
    boolean isSame =
        sentStart.isPresent()
            && alerts.openTriggers(open).stream()
                .anyMatch(each -> each.sentStart().equals(sentStart));
    return !isSame && dependencies.outages().wasRestoredAfter(open.updatedAt());
  }

  /// Acknowledges the alerts of a key, unless a person has.
  public CompletableFuture<Void> acknowledge(EventSender sender, String dedupKey) {
    var writes = new ArrayList<CompletableFuture<?>>();
    Acknowledgements acks = dependencies.acks();
    for (Alert alert : open(EventKey.of(sender.name(), dedupKey), Labels.EMPTY)) {
      if (acks.of(alert).isEmpty()) {
        writes.add(
            acks.put(alert, sender.name(), "", Acknowledgements.STANDARD).toCompletableFuture());
      }
    }
    return all(writes);
  }

  /// Ends the earlier triggers of a key, also those that this member does not have yet.
  public CompletableFuture<Void> resolve(EventSender sender, String dedupKey) {
    return resolve(
        EventKey.of(sender.name(), dedupKey), Labels.EMPTY, EventText.BY_SENDER, Optional.empty());
  }

  /// @param labels those of an alert that may lack a record, or empty
  CompletableFuture<Void> resolve(
      EventKey key, Labels labels, String reason, Optional<Span> incident) {
    List<Alert> open = open(key, labels);
    Instant at = nextTime(key, labels);
    var writes = new ArrayList<CompletableFuture<?>>();
    writes.add(records.put(key, records.get(key).resolved(new Resolution(at, reason), incident)));
    open.forEach(alert -> writes.add(endUnlessOpen(alert, reason, at)));
    return all(writes);
  }

  /// Lets the alerts of a key expire at some time at the latest, unless another event comes.
  CompletableFuture<Void> expireBy(EventKey key, Instant limit) {
    return records.put(key, records.get(key).expiringBy(limit));
  }

  /// Applies a webhook's message. Completes with false if a limit has refused any of its alerts.
  public CompletableFuture<Boolean> report(EventSender sender, WebhookMessage message) {
    return webhooks.apply(sender, message);
  }

  /// Ends alerts of event senders for a person.
  public CompletableFuture<Void> resolveByHand(List<Alert> firing, String author) {
    return end(firing, "Resolved by " + (author.isEmpty() ? "a person" : author) + ".");
  }

  private CompletableFuture<Void> end(List<Alert> firing, String reason) {
    var writes = new ArrayList<CompletableFuture<?>>();
    Consumer<Alert> end =
        alert -> {
          for (EventKey key : records.keysOf(alert)) {
            if (!records.get(key).open().isEmpty()) {
              writes.add(resolve(key, alert.labels(), reason, Optional.empty()));
            }
          }
          for (Alert left : alerts.firing(Set.of(alert.fingerprint()))) {
            writes.add(endUnlessOpen(left, reason, left.updatedAt().plusMillis(1)));
          }
        };
    return Slices.inParts(loop, firing, some -> some.forEach(end)).thenCompose(_ -> all(writes));
  }

  /// Ends the alerts of the senders that the configuration no longer has, since nothing else would.
  /// Call it once the state of peers has arrived, and after each reload.
  public void use(Collection<EventSender> configured) {
    var removed = new HashSet<>(known);
    known.clear();
    configured.forEach(sender -> known.add(sender.name()));
    removed.removeAll(known);
    for (String sender : removed) {
      List<Alert> open =
          store.select(each ->
              each.alert().labels().get(EventLabels.SENDER).equals(sender)
                  && !each.alert().isResolved(loop.now()));
      if (!open.isEmpty()) {
        LOG.atInfo()
            .addKeyValue("sender", sender)
            .addKeyValue("alerts", open.size())
            .log("An event sender was removed; its alerts will be resolved");
        var _ = end(open, "Resolved because its sender was removed from event_senders.");
      }
    }
  }

  /// Thread-safe.
  public RefusedEvents refusals() {
    return dependencies.refusals();
  }

  private Set<Fingerprint> candidates(EventKey key, Labels labels) {
    Set<Fingerprint> ids = alerts.alertsOf(key);
    if (!labels.isEmpty()) {
      ids.add(store.uniqueLabels(labels).fingerprint());
    }
    return ids;
  }

  private List<Alert> open(EventKey key, Labels labels) {
    return alerts.firing(candidates(key, labels));
  }

  /// Now, or just after what a member with a faster clock has written.
  private Instant nextTime(EventKey key, Labels labels) {
    Instant last = records.get(key).last();
    for (Fingerprint id : candidates(key, labels)) {
      Alert stored = store.get(id);
      last = stored == null ? last : Instants.later(last, stored.updatedAt());
    }
    return loop.now().isAfter(last) ? loop.now() : last.plusNanos(1_000);
  }

  /// An alert that several keys share fires while any of them does.
  private CompletableFuture<?> endUnlessOpen(Alert alert, String reason, Instant at) {
    Instant now = loop.now();
    if (alerts.openTriggers(alert).stream().anyMatch(each -> each.until().isAfter(now))) {
      return CompletableFuture.completedFuture(null);
    }
    Instant time = Instants.later(now, Instants.unlessFromFuture(at, now));
    return store.putEvent(EventText.ended(alert, reason, time, now));
  }

  private CompletableFuture<Boolean> put(Alert alert) {
    dependencies.arrivals().accept(alert);
    return store.putEvent(alert);
  }

  private static int rank(Labels labels) {
    return Severity.rank(labels.get(SEVERITY));
  }

  static CompletableFuture<Void> all(List<? extends CompletableFuture<?>> writes) {
    return CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new));
  }
}
