package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterView;
import tocsin.duration.Instants;
import tocsin.incident.JoiningAlerts.Joining;
import tocsin.incident.continuity.NewIncident;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.loop.EventLoop.Timer;
import tocsin.oncall.Chain;
import tocsin.oncall.Deliveries;
import tocsin.oncall.GroupFlush;
import tocsin.oncall.Page;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.Rosters;
import tocsin.outbox.DeliveryPolicies;
import tocsin.replica.ReplicatedMap;

/// Finds alerts that were not acknowledged in time. Confined to the loop of its map.
///
/// Only the start of each alert's steps is stored, by `StepTimers`. [ReceiverGraph] derives the
/// pages from that, and the notification log shows which have been sent. Whenever a page becomes
/// due, this class requests a flush of the group, and the planner decides what to send.
public final class Escalations {
  private final StepTimers timers;
  private final Acknowledgements acks;
  private final EventLoop loop;
  private final JoiningAlerts joining = new JoiningAlerts();
  private final Map<IncidentKey, Watch> watches = new HashMap<>();
  private final Set<Fingerprint> changedAlerts = new HashSet<>();
  private final Set<String> changedSchedules = new HashSet<>();
  private volatile ReceiverGraph reach;
  private Function<String, Deliveries> deliveries = _ -> Deliveries.WORKING;
  private @Nullable Consumer<String> flush;

  /// The alerts of a group that share a chain.
  ///
  /// @param kind from [ReceiverGraph#kindOf]
  /// @param taker who has taken the group, if the alerts wait to be covered
  private record Run(Instant start, Optional<Labels> kind, Optional<String> taker) {
    Run(Instant start, Optional<Labels> kind) {
      this(start, kind, Optional.empty());
    }
  }

  /// One time at which a receiver is due, for the alerts that have one start.
  private record Due(Instant start, String receiver, Instant at) {}

  /// Gets the alerts of a group whose timers were stopped.
  public interface Stopped {
    void accept(String group, String receiver, List<Alert> alerts);
  }

  /// What this member has flushed for an incident, and when it will look again.
  private static final class Watch {
    Set<Due> flushed = new HashSet<>();
    Set<String> schedules = Set.of();

    /// The runs whose steps and fallbacks have all failed, until somebody is reached. A handoff
    /// alone does not end that.
    final Set<Run> failed = new HashSet<>();

    @Nullable Timer timer;
  }

  /// @param mutedSince whether a silence or an inhibitor has matched an alert at any time from an
  ///   instant on
  public Escalations(
      ReplicatedMap<IncidentKey, Incident> map,
      Acknowledgements acks,
      Rosters rosters,
      ReceiverGraph reach,
      EventLoop loop,
      ClusterView peers,
      BiPredicate<Alert, Instant> mutedSince) {
    this.reach = reach;
    this.acks = acks;
    this.loop = loop;
    this.timers = new StepTimers(map, acks, loop, peers, mutedSince, this::arm);
    acks.listen((alert, _) -> note(changedAlerts, alert));
    rosters.listen(schedule -> note(changedSchedules, schedule));
  }

  /// Starts the timers.
  ///
  /// @param flusher flushes the group with the given key
  public void open(Consumer<String> flusher) {
    flush = flusher;
    timers.open();
    armAll();
  }

  /// Replaces the delivery policies.
  public void use(DeliveryPolicies terms) {
    reach = reach.with(terms);
    armAll();
  }

  /// Replaces the configuration. The delivery policies must be replaced next.
  public void use(ReceiverGraph newReach) {
    reach = newReach;
  }

  /// The configuration in force. Thread-safe.
  public ReceiverGraph reach() {
    return reach;
  }

  /// Sets how the notifications of each group have gone.
  public void follow(Function<String, Deliveries> byGroup) {
    deliveries = byGroup;
  }

  /// Starts, passes on and stops the timers of a group's alerts. The caller sends the pages that
  /// are due at once.
  public void flushed(GroupFlush flushed) {
    var key = new IncidentKey(flushed.group(), flushed.receiver());
    timers
        .flushed(flushed)
        .ifPresent(start -> {
          Watch watch = watches.computeIfAbsent(key, _ -> new Watch());
          for (Run run :
              flushed.firing().stream().map(id -> run(key, id, start)).distinct().toList()) {
            watch.flushed.addAll(due(run.start(), chain(key, run).pages(), loop.now()));
          }
        });
    refused(key);
  }

  /// Stops the timers of muted alerts between flushes, and reports them.
  public void stop(Predicate<Alert> isMuted, Stopped listener) {
    for (IncidentKey key : List.copyOf(watches.keySet())) {
      List<Alert> muted = firing(key).filter(isMuted).toList();
      if (!muted.isEmpty()) {
        timers.stop(key, muted.stream().map(Alert::fingerprint).collect(Collectors.toSet()));
        listener.accept(key.group(), key.receiver(), muted);
      }
    }
  }

  /// Calls back with the key and the receiver of each group that has timers.
  public void forEachGroup(BiConsumer<String, String> action) {
    timers.forEachGroup(key -> action.accept(key.group(), key.receiver()));
  }

  /// When an earlier incident of the alert was acknowledged, unless that acknowledgement has ended.
  public Optional<Instant> earlierAcknowledgement(Alert alert) {
    return acks.ofEarlierIncident(alert).map(Acknowledgement::at);
  }

  /// Removes the timers of the incidents before these, and ends their acknowledgements at a time.
  public void restart(String group, String receiver, List<NewIncident> incidents, Instant at) {
    var key = new IncidentKey(group, receiver);
    Map<Fingerprint, Instant> since = timers.since(key);
    var old = new HashSet<Fingerprint>();
    for (NewIncident each : incidents) {
      Fingerprint id = each.alert().fingerprint();
      acks.endIfGivenBy(id, each.boundary(), at);
      if (!since.getOrDefault(id, Instant.MAX).isAfter(each.boundary())) {
        old.add(id);
      }
    }
    timers.stop(key, old);
  }

  /// The chain of an alert of a group, if its steps have this start.
  public Chain chain(String group, String receiver, Labels alert, Instant start) {
    return chain(new IncidentKey(group, receiver), new Run(start, reach.kindOf(alert)));
  }

  /// By receiver, the unacknowledged alerts for which every step and fallback has failed.
  ///
  /// @param hasGroup whether a group key and receiver still have a route
  public Map<String, Set<Alert>> failed(BiPredicate<String, String> hasGroup) {
    var failed = new HashMap<String, Set<Alert>>();
    watches.forEach((key, watch) -> {
      if (!watch.failed.isEmpty() && hasGroup.test(key.group(), key.receiver())) {
        firing(key)
            .filter(
                alert -> run(key, alert.fingerprint()).filter(watch.failed::contains).isPresent())
            .forEach(
                alert -> failed.computeIfAbsent(key.receiver(), _ -> new HashSet<>()).add(alert));
      }
    });
    return failed;
  }

  private Stream<Alert> firing(IncidentKey key) {
    return timers.since(key).keySet().stream()
        .flatMap(id -> acks.alert(id).stream())
        .filter(alert -> !alert.isResolved(loop.now()));
  }

  /// Gives the pages that are due for an alert, latest first. The function is valid for one task of
  /// the loop.
  public Function<Alert, List<Page>> duePages(String group, String receiver) {
    return duePages(new IncidentKey(group, receiver));
  }

  /// Whether a receiver has steps, or falls back to one that consists of steps.
  public boolean escalates(String receiver) {
    return reach.escalates(receiver);
  }

  /// The other receivers that the steps of a receiver can notify, with their fallbacks.
  public Set<String> receivers(String receiver) {
    return escalates(receiver) ? reach.others(receiver) : Set.of();
  }

  /// Forgets alerts that resolved without a notification, so that their next occurrence restarts
  /// the escalation.
  public void recordResolved(String group, String receiver, Set<Fingerprint> ended) {
    timers.stop(new IncidentKey(group, receiver), ended);
  }

  /// The person whom a receiver reaches, or the receiver's name unless there is exactly one.
  public String personOf(String receiver) {
    return reach.personOf(receiver);
  }

  /// The acknowledgements that stop escalations.
  public Acknowledgements acks() {
    return acks;
  }

  /// When an alert's steps started or, if it is acknowledged, will start again. Empty until a flush
  /// has had it unmuted.
  public Optional<Instant> start(IncidentKey key, Fingerprint alert) {
    return run(key, alert).map(Run::start);
  }

  /// When the steps of a group's alerts would have started without any acknowledgement.
  Map<Fingerprint, Instant> since(IncidentKey key) {
    return timers.since(key);
  }

  JoiningAlerts joining() {
    return joining;
  }

  private Optional<Run> run(IncidentKey key, Fingerprint id) {
    return Optional.ofNullable(timers.since(key).get(id)).map(since -> run(key, id, since));
  }

  /// A joining alert that has inherited its timer is first delivered, like one that has not.
  private Run run(IncidentKey key, Fingerprint id, Instant since) {
    Optional<Alert> alert = acks.alert(id);
    Optional<Joining> awaited = joining.awaited(key, id);
    Instant from =
        awaited.isPresent() && alert.filter(found -> since.isBefore(found.startsAt())).isPresent()
            ? Instants.earlier(awaited.get().at(), since.plus(Taking.WINDOW))
            : since;
    return new Run(
        timers.start(id, from),
        alert.flatMap(found -> reach.kindOf(found.labels())),
        awaited.map(Joining::by));
  }

  private Chain chain(IncidentKey key, Run run) {
    Function<Instant, Chain> from =
        start -> reach.of(key.receiver(), run.kind(), start, loop.now(), deliveries(key));
    Chain chain = from.apply(run.start());
    return run.taker()
        .map(taker -> chain.alsoAtOnce(page -> reach.isFor(page, taker), run.start(), from))
        .orElse(chain);
  }

  private Deliveries deliveries(IncidentKey key) {
    return deliveries.apply(key.group());
  }

  private Function<Alert, List<Page>> duePages(IncidentKey key) {
    Instant now = loop.now();
    var byRun = new HashMap<Run, List<Page>>();
    return alert -> {
      Optional<Run> started =
          run(key, alert.fingerprint())
              .filter(run -> !alert.isResolved(now) && !run.start().isAfter(now));
      if (started.isEmpty() && !isNewsForFirstStep(alert)) {
        return List.of();
      }
      return byRun.computeIfAbsent(
          started.orElseGet(() -> new Run(now, reach.kindOf(alert.labels()))),
          run ->
              chain(key, run).due(now).stream()
                  .sorted(Comparator.comparing(Page::servedFrom).reversed())
                  .toList());
    };
  }

  /// One delivery covers a joining alert. The rest of the first step must still get it.
  private boolean isNewsForFirstStep(Alert alert) {
    return !alert.isResolved(loop.now())
        && acks.of(alert).filter(Acknowledgement::isJoined).isPresent();
  }

  /// The last time at which a step was due for a receiver. A notification from before then must be
  /// repeated.
  ///
  /// Only the oldest alert for the receiver sets the pace of repeated steps, or a group would be
  /// repeated once for each of its alerts. A step at the very start repeats nothing: it is the
  /// first notification, even if members have disagreed about its time.
  ///
  /// @param alerts the unmuted firing alerts
  public Optional<Instant> lastStep(
      IncidentKey key, String receiver, Collection<Fingerprint> alerts) {
    Instant now = loop.now();
    Map<Fingerprint, Instant> since = timers.since(key);
    var sinceByRun = new HashMap<Run, Instant>();
    for (Fingerprint alert : alerts) {
      Instant first = since.get(alert);
      if (first != null) {
        sinceByRun.put(run(key, alert, first), first);
      }
    }
    var times = new TreeSet<Instant>();
    Instant oldest = null;
    for (Run run : sinceByRun.keySet().stream().sorted(Comparator.comparing(Run::start)).toList()) {
      for (Page page : run.start().isAfter(now) ? List.<Page>of() : chain(key, run).pages()) {
        if (!page.receiver().equals(receiver)
            || (page.cause() instanceof Page.Routed && !reach.isFirstStep(receiver))) {
          continue;
        }
        oldest = oldest == null ? run.start() : oldest;
        boolean setsPace = run.start().equals(oldest);
        page.latest(now)
            .map(latest -> setsPace && latest.isAfter(page.first()) ? latest : page.servedFrom())
            .filter(sinceByRun.getOrDefault(run, now)::isBefore)
            .ifPresent(times::add);
      }
    }
    return times.isEmpty() ? Optional.empty() : Optional.of(times.last());
  }

  /// Reports that a delivery of a group has failed or recovered, which may move its later pages.
  public void refused(IncidentKey key) {
    if (watches.containsKey(key)) {
      arm(key);
    }
  }

  /// Collects changes, so that a thousand acknowledgements cost one pass over the incidents.
  private <T> void note(Set<T> changes, T change) {
    if (watches.isEmpty()) {
      return;
    }
    if (changedAlerts.isEmpty() && changedSchedules.isEmpty()) {
      loop.after(Duration.ZERO, this::armChanged);
    }
    changes.add(change);
  }

  private void armChanged() {
    var affected = new ArrayList<IncidentKey>();
    watches.forEach((key, watch) -> {
      if (!Collections.disjoint(changedSchedules, watch.schedules)
          || !Collections.disjoint(changedAlerts, timers.since(key).keySet())) {
        affected.add(key);
      }
    });
    changedAlerts.clear();
    changedSchedules.clear();
    affected.forEach(this::arm);
  }

  private void armAll() {
    timers.reloaded().forEach(this::arm);
  }

  /// Looks at an incident in a task of its own, since the caller may be in the middle of a flush.
  private void arm(IncidentKey key) {
    if (flush != null) {
      wake(key, watches.computeIfAbsent(key, _ -> new Watch()), Duration.ZERO);
    }
  }

  private void wake(IncidentKey key, Watch watch, Duration delay) {
    if (watch.timer != null) {
      watch.timer.cancel();
    }
    watch.timer = loop.after(delay, () -> check(key, watch));
  }

  /// Flushes the group if a page has become due, and waits for the next page or handoff.
  private void check(IncidentKey key, Watch watch) {
    Instant now = loop.now();
    uncoverFailed(key);
    var runs = new HashSet<Run>();
    timers.since(key).forEach((alert, since) -> runs.add(run(key, alert, since)));
    if (runs.isEmpty() || !escalates(key.receiver())) {
      watches.remove(key);
      return;
    }
    var due = new HashSet<Due>();
    var upcoming = new TreeSet<Instant>();
    watch.schedules = new HashSet<>();
    watch.failed.retainAll(runs);
    for (Run run : runs) {
      Chain chain = chain(key, run);
      due.addAll(due(run.start(), chain.pages(), now));
      chain.pages().forEach(page -> page.next(now).ifPresent(upcoming::add));
      chain.changesAt().ifPresent(upcoming::add);
      watch.schedules.addAll(chain.schedules());
      if (chain.hasFailed()) {
        watch.failed.add(run);
      } else if (watch.failed.contains(run) && chain.hasReached(deliveries(key), now)) {
        watch.failed.remove(run);
      }
    }
    if (!upcoming.isEmpty()) {
      wake(key, watch, Duration.between(now, upcoming.first()));
    }
    boolean isNew = !watch.flushed.containsAll(due);
    watch.flushed = due;
    if (isNew && flush != null) {
      flush.accept(key.group());
    }
  }

  /// A provider accepts a call or a message long before it knows that nobody was reached. The steps
  /// then count as if the alert had never been covered.
  private void uncoverFailed(IncidentKey key) {
    joining
        .in(key.group())
        .forEach((id, each) ->
            each.deliveredTo()
                .flatMap(receiver -> deliveries(key).failedFrom(receiver, each.at()))
                .filter(failed -> !failed.isAfter(loop.now()))
                .ifPresent(_ -> acks.limitJoined(id, each.at())));
  }

  private static List<Due> due(Instant start, List<Page> pages, Instant now) {
    var due = new ArrayList<Due>();
    pages.forEach(page ->
        page.latest(now)
            .map(at -> at.equals(page.first()) ? page.servedFrom() : at)
            .ifPresent(at -> due.add(new Due(start, page.receiver(), at))));
    return due;
  }
}
