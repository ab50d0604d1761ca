package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alert.AlertOrder;
import tocsin.duration.Instants;
import tocsin.incident.continuity.Continuity;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.Basis;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.notify.plan.Deduplication;
import tocsin.notify.plan.Eligibility;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.PlanInput;
import tocsin.notify.plan.Planner;
import tocsin.notify.plan.Selection;
import tocsin.notify.plan.SkipReason;
import tocsin.notify.plan.Splitter;
import tocsin.outbox.OutboxEntry;
import tocsin.receipt.Urgency;

/// What one key has to deliver: the newest flush of each route, and the alerts that earlier flushes
/// left undelivered. Gathers the planner's input.
final class PendingNotification {
  private final LogKey key;
  private final DeliveryStore store;
  private final TargetResolver targets;

  /// Newest first.
  private final List<PendingFlush> flushes = new ArrayList<>(1);

  /// Resolved alerts that the alert store may forget before they are delivered.
  private final Map<Fingerprint, Alert> copies = new HashMap<>();

  private final Set<Fingerprint> due = new HashSet<>();
  private final Splitter splitter = new Splitter();
  private PendingFlush lead;

  /// What the latest plan was compared with.
  private @Nullable Deduplication sent;

  /// The alerts that the latest plan has left in the outbox: see [DeliveryStore#isGivenUp].
  private List<Alert> givenUp = List.of();

  /// Whether the flushes have had their outcome, so that only deferred recipients are left.
  private boolean answered;

  PendingNotification(LogKey key, PendingFlush first, DeliveryStore store, TargetResolver targets) {
    this.key = key;
    this.store = store;
    this.targets = targets;
    this.lead = first;
    flushes.add(first);
  }

  /// The flush whose route provides labels and intervals: the newest that is not muted.
  PendingFlush lead() {
    return lead;
  }

  List<PendingFlush> flushes() {
    return flushes;
  }

  /// Adds a flush, and returns whether it superseded one of the same route.
  boolean add(PendingFlush newer) {
    boolean superseded =
        remove(older ->
            older.isOf(newer.flush().route())
                && older.role().getClass() == newer.role().getClass());
    flushes.addFirst(newer);
    splitter.flushed();
    answered = false;
    return superseded;
  }

  /// Drops the flushes of groups that a reload removed. What they left outstanding stays.
  void retire(Predicate<PendingFlush> removed) {
    remove(removed);
    if (flushes.isEmpty()) {
      flushes.add(PendingFlush.orphaned(key, lead.flush().groupLabels(), store.loop().now()));
    }
  }

  private boolean remove(Predicate<PendingFlush> which) {
    List<PendingFlush> removed = flushes.stream().filter(which).toList();
    removed.forEach(each -> each.complete(Outcome.OVERTAKEN));
    return flushes.removeAll(removed);
  }

  /// Lets the group go on while deferred recipients are retried. Its changes wait for its next
  /// flush.
  void answer() {
    answered = true;
    flushes.forEach(each -> each.complete(Outcome.DONE));
  }

  boolean isAnswered() {
    return answered;
  }

  /// Empty unless a mail waits for deferred recipients, and this member retries it.
  Optional<DeferredPlan> planDeferred() {
    Optional<DeferredMail.Waiting> waiting = store.deferred().own(key);
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    Instant now = store.loop().now();
    // The mail's alerts may have left the group, so the routes alone decide.
    var filter =
        new AlertFilter(
            key,
            List.of(PendingFlush.orphaned(key, Labels.EMPTY, now)),
            targets,
            store.snapshot(key),
            Set.of(),
            now);
    return Optional.of(
        DeferredPlan.of(
            waiting.get(),
            alert -> filter.eligibility(alert) instanceof Eligibility.Muted,
            store.outbox().of(key)));
  }

  /// Adds resolved alerts that must still be sent as firing.
  void addLate(List<Alert> late) {
    for (Alert alert : late) {
      due.add(alert.fingerprint());
      copies.put(alert.fingerprint(), alert);
    }
  }

  /// Plans again, and remembers the undelivered alerts for the next plan.
  Plan replan(Integration integration) {
    Instant now = store.loop().now();
    Basis log = store.snapshot(key);
    Set<Fingerprint> open = log.open();
    Optional<OutboxEntry> entry = store.outbox().of(key);
    // An alert in doubt is sent again as firing, unless its resolution is already under way.
    due.addAll(log.inDoubt());
    entry
        .filter(OutboxEntry::isOpen)
        .ifPresent(found -> due.removeIf(id -> found.resolves(id, this::latest)));
    if (integration.sendResolved() && store.recordReturned(key, repeatInterval())) {
      log = store.snapshot(key);
    }
    entry.filter(OutboxEntry::isOpen).ifPresent(found -> due.addAll(found.firing()));
    copies.keySet().removeIf(id -> !due.contains(id) && !open.contains(id));
    entry.ifPresent(found -> found.ends().forEach(alert -> copies.put(alert.fingerprint(), alert)));

    var filter = new AlertFilter(key, flushes, targets, log, due, now);
    List<PendingFlush> active = filter.active();
    lead = (active.isEmpty() ? flushes : active).getFirst();
    Instant repeatBefore =
        log.last().map(last -> repeatBefore(active, last.at())).orElse(Instant.MIN);
    sent =
        new Deduplication(
            log.last(),
            open,
            integration.sendResolved(),
            repeatBefore,
            splitter.unrepeated(),
            store.escalations().acks()::ofAll);
    return plan(
        new PlanInput(
                flushedAlerts(),
                due,
                this::latest,
                filter::eligibility,
                sent,
                integration.closesIncidents(),
                now)
            .without(
                entry
                    .map(found -> found.droppedAndEnded(this::latest, open, now))
                    .orElse(Set.of())),
        integration,
        entry);
  }

  private Plan plan(PlanInput input, Integration integration, Optional<OutboxEntry> entry) {
    Function<PlanInput, Plan> planner =
        each ->
            Planner.plan(
                each,
                integration.effectiveMuteAction(),
                selection ->
                    entry
                        .filter(found ->
                            found.drops(
                                () -> each.log().due(selection), repeatInterval(), each.now()))
                        .map(OutboxEntry::lastAt));
    Plan plan = planner.apply(input);
    Selection all = plan.selection();
    givenUp = entry.map(found -> givenUp(found, all.late())).orElse(List.of());
    PlanInput rest = input;
    if (!givenUp.isEmpty()) {
      rest = input.without(Selection.ids(givenUp));
      plan = planner.apply(rest);
    }
    if (plan instanceof Plan.Send whole) {
      plan =
          splitter
              .next(whole, rest, planner, integration.notifier().replacesMessages())
              .leaving(splitter.outstanding(all, input.log()));
    }
    due.clear();
    due.addAll(all.unsent());
    addLate(all.late());
    return plan;
  }

  /// The late alerts of a dead letter that only a manual retry sends.
  private List<Alert> givenUp(OutboxEntry entry, List<Alert> late) {
    Instant deadline =
        store.loop().now().minus(targets.rules().outbox().of(key.receiver()).deadline());
    return late.stream()
        .filter(alert -> entry.firing().contains(alert.fingerprint()))
        .filter(alert -> store.isGivenUp(key, entry, alert, deadline))
        .toList();
  }

  Splitter splitter() {
    return splitter;
  }

  /// Reports that a plan is delivered, or needs no request.
  void delivered(Plan.Send request) {
    splitter.delivered(request, sent());
  }

  private Deduplication sent() {
    return Objects.requireNonNull(sent, "a request needs a plan");
  }

  /// Lets the failure of a request decide what the next one has.
  void answered(Plan.Send request, SendResult result, boolean wasDigest) {
    Deduplication log = sent();
    switch (result) {
      case SendResult.Delivered _ -> {}
      case SendResult.Retryable later when later.mayConcernContent() ->
          splitter.failed(request, log, later.brokeOff());
      case SendResult.Retryable _ -> splitter.postponed();
      case SendResult.Refused refused when !refused.mayConcernContent() -> splitter.reset();
      case SendResult.Refused _ when wasDigest -> splitter.digestRefused();
      case SendResult.Refused _ -> splitter.refused(request, log);
    }
  }

  /// Records the ends that this flush saw and that no notification will record.
  void skipped(Plan.Skip plan, Integration integration) {
    var ended = new HashSet<Fingerprint>();
    Selection selection = plan.selection();
    if (!integration.sendResolved() && !selection.resolved().isEmpty()) {
      boolean hasSteps =
          flushes.stream()
              .anyMatch(each -> store.escalations().escalates(each.flush().route().receiver()));
      for (Alert alert : selection.alerts()) {
        // An alert that has only expired keeps its acknowledgement if it returns.
        boolean acknowledged =
            !alert.isExpired(selection.at()) && store.escalations().acks().of(alert).isPresent();
        if (alert.isResolved(selection.at()) && Continuity.isSentAgain(acknowledged, hasSteps)) {
          ended.add(alert.fingerprint());
        }
      }
      ended.retainAll(store.snapshot(key).open());
    }
    if (integration.closesIncidents() && plan.reason() instanceof SkipReason.IncidentStillFiring) {
      store.awaitedResolutions(key, selection).forEach(alert -> ended.add(alert.fingerprint()));
    }
    store.recordSkip(key, plan, ended, repeatInterval());
  }

  /// Closes the outbox entry after the last plan. An integration that closes no incident needs the
  /// resolution of each alert, also one that waits for longer than the alert store keeps it.
  void clearEntry(Plan last, Integration integration) {
    boolean waits =
        !integration.closesIncidents()
            && last instanceof Plan.Skip(var _, SkipReason.IncidentStillFiring _);
    List<Alert> waiting = waits ? store.awaitedResolutions(key, last.selection()) : List.of();
    if (givenUp.isEmpty()) {
      store.clearEntry(key, id -> latest(id) != null, waiting);
    } else {
      store.keepDeadLetter(key, givenUp, waiting);
    }
  }

  /// The resolved alerts of the latest plan, if it has nothing else that is new or due.
  Stream<Alert> onlyResolved(Plan plan) {
    Selection selection = plan.selection();
    boolean repeatDue = sent != null && sent.isRepeatDue();
    return selection.firing().isEmpty() || (selection.unsent().isEmpty() && !repeatDue)
        ? selection.alerts().stream().filter(alert -> alert.isResolved(selection.at()))
        : Stream.empty();
  }

  Duration repeatInterval() {
    return lead.flush().route().repeatInterval();
  }

  @Nullable Alert latest(Fingerprint id) {
    Alert stored = store.alerts().apply(id);
    return stored == null ? copies.get(id) : stored;
  }

  private List<Alert> flushedAlerts() {
    if (flushes.size() == 1) {
      return flushes.getFirst().flush().alerts();
    }
    var newest = new HashMap<Fingerprint, Alert>();
    flushes.forEach(each ->
        each.flush().alerts().forEach(alert -> newest.putIfAbsent(alert.fingerprint(), alert)));
    return AlertOrder.sorted(newest.values());
  }

  /// A notification from before this time is repeated, for its age or for an escalation step.
  private Instant repeatBefore(List<PendingFlush> active, Instant lastSent) {
    // Nobody knows the age of an entry from the future. Only its writer repeats it, or two
    // members whose clocks disagree would take turns for ever.
    if (Instants.isFromFuture(lastSent, store.loop().now())
        && !store.leases().isLivePeer(store.log().writer(key))) {
      return repeatBefore(active, Instant.MIN).isAfter(Instant.MIN) ? Instant.MAX : Instant.MIN;
    }
    Instant latest = Instant.MIN;
    for (PendingFlush each : active) {
      Flush flush = each.flush();
      Instant before = flush.now().minus(flush.route().repeatInterval());
      if (before.isAfter(latest)
          && before.isAfter(lastSent)
          && targets.getsRepeats(key, each.role(), flush)) {
        latest = before;
      }
      latest = targets.lastStep(key, flush).filter(latest::isBefore).orElse(latest);
    }
    return latest;
  }

  SendContext context(Selection selection) {
    Optional<LogEntry> last = store.log().last(key);
    Set<Fingerprint> withheld = selection.omitted().withheld();
    int firingElsewhere = 0;
    for (Fingerprint id : last.map(LogEntry::awaited).orElse(Set.of())) {
      Alert alert = selection.firing().contains(id) || withheld.contains(id) ? null : latest(id);
      firingElsewhere += alert != null && !alert.isResolved(selection.at()) ? 1 : 0;
    }
    return new SendContext(
        urgency(selection),
        flushes.stream().anyMatch(each -> isStep(each, selection, last)),
        firingElsewhere,
        withheld.size());
  }

  private boolean isStep(PendingFlush flush, Selection selection, Optional<LogEntry> last) {
    if (flush.role() instanceof DeliveryTarget.Escalation && !selection.unsent().isEmpty()) {
      return true;
    }
    return last.isPresent()
        && !selection.firing().isEmpty()
        && targets.lastStep(key, flush.flush()).filter(last.get().at()::isBefore).isPresent();
  }

  /// Whether there is an earlier message, and nothing that needs more than its edit.
  boolean onlyUpdates(Selection selection) {
    return store.log().last(key).filter(last -> !last.receiverData().isEmpty()).isPresent()
        && !context(selection).hasNews();
  }

  private Map<Fingerprint, Urgency> urgency(Selection selection) {
    Predicate<Alert> wanted =
        flushes.stream()
            .map(each -> targets.wants(key, each.role(), each.flush()))
            .reduce(_ -> false, Predicate::or);
    var urgency = new HashMap<Fingerprint, Urgency>();
    for (Alert alert : selection.firingAlerts()) {
      Fingerprint id = alert.fingerprint();
      boolean isUnsent = selection.unsent().contains(id);
      if (store
          .escalations()
          .acks()
          .of(alert)
          .filter(ack -> !(isUnsent && ack.isJoined()))
          .isPresent()) {
        urgency.put(id, Urgency.ACKNOWLEDGED);
      } else if (isUnsent) {
        urgency.put(id, Urgency.NEW);
      } else {
        urgency.put(id, wanted.test(alert) ? Urgency.UNANSWERED : Urgency.REASSIGNED);
      }
    }
    return urgency;
  }

  /// What the notifier receives for a plan.
  Notification notification(Plan.Send plan, Integration integration) {
    return Payloads.of(
        key,
        lead.flush(),
        plan,
        integration.sendResolved(),
        store.log().last(key),
        targets.rules());
  }
}
