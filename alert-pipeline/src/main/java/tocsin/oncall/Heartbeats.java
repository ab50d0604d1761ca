package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterView;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.loop.EventLoop;
import tocsin.oncall.HeartbeatSchema.Entry;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// Stores pings, and raises an alert for each heartbeat that is overdue. Confined to the loop of
/// its map.
///
/// Every member checks every heartbeat. A member starts an alert only once it has been running in a
/// majority for the timeout, or for five minutes: until then, a ping may have found nobody
/// listening, or may be known only to others. Any member keeps an alert firing, and resolves it.
public final class Heartbeats {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_GRACE = Duration.ofMinutes(5);

  /// The time for a ping to arrive from another member.
  private static final Duration REPLICATION = Duration.ofSeconds(1);

  /// A longer time between two checks means that the process or its machine was paused.
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private static final Duration CONFIRM_INTERVAL = Duration.ofDays(1);

  /// Ends the key of the entry whose `lastPing` is the latest reported failure.
  private static final String FAILURE = "@failed";

  private final ReplicatedMap<String, Entry> map;
  private final EventLoop loop;
  private final ClusterView cluster;
  private final BuiltInAlerts notices;
  private final OnCallMetrics metrics;

  /// The alerts that this member keeps firing.
  private Set<Labels> raised = Set.of();

  /// Those with matchers, by the alert name that they require; by "" if they require none.
  private Map<String, List<Heartbeat>> byAlertName = Map.of();

  private volatile Map<String, Heartbeat> configured = Map.of();
  private boolean started;
  private boolean checking;
  private Instant checkedAt = Instant.EPOCH;
  private Instant listeningSince = Instant.EPOCH;

  /// A heartbeat as of now.
  public record Status(
      Heartbeat heartbeat, State state, Optional<Instant> lastPingAt, Instant dueAt) {}

  /// Whether a heartbeat is in time.
  public enum State {
    /// It was never pinged, and is not yet due.
    WAITING,
    OK,
    MISSING
  }

  public Heartbeats(
      Replication replication,
      EventLoop loop,
      ClusterView cluster,
      BuiltInAlerts notices,
      OnCallMetrics metrics) {
    this.metrics = metrics;
    this.map = replication.open(HeartbeatSchema.MAP, loop);
    this.loop = loop;
    this.cluster = cluster;
    this.notices = notices;
  }

  /// Replaces the heartbeats.
  public void use(Map<String, Heartbeat> heartbeats) {
    configured = heartbeats;
    byAlertName =
        heartbeats.values().stream()
            .filter(each -> !each.matchers().isEmpty())
            .collect(Collectors.groupingBy(Heartbeats::alertName));
    schedule();
  }

  private static String alertName(Heartbeat heartbeat) {
    return heartbeat.matchers().stream()
        .filter(each -> each.type() == MatchType.EQUAL && each.name().equals(Labels.ALERT_NAME))
        .map(Matcher::value)
        .findFirst()
        .orElse("");
  }

  /// Begins to check, once the state of peers has arrived.
  public void start() {
    started = true;
    schedule();
  }

  /// Thread-safe.
  public Optional<Heartbeat> get(String name) {
    return Optional.ofNullable(configured.get(name));
  }

  /// Thread-safe.
  public boolean isEmpty() {
    return configured.isEmpty();
  }

  /// Sorted by name.
  public List<Status> list() {
    return configured.values().stream()
        .sorted(Comparator.comparing(Heartbeat::name))
        .map(this::status)
        .toList();
  }

  /// The heartbeats that are missing.
  public List<Problem> problems() {
    return raised.stream()
        .flatMap(labels -> notices.firing(labels).stream())
        .map(alert ->
            Problem.of(ProblemKind.HEARTBEAT_MISSING, alert, "Check the job that pings it."))
        .toList();
  }

  /// Completes once the ping is durable.
  public CompletionStage<Void> ping(Heartbeat heartbeat) {
    return write(heartbeat, Optional.of(loop.now()));
  }

  /// Reports that the job has failed, which counts as missing until the next ping. Completes once
  /// that is durable.
  public CompletionStage<Void> fail(Heartbeat heartbeat) {
    Instant now = loop.now();
    return map.put(heartbeat.name() + FAILURE, new Entry(now, Optional.of(now), now));
  }

  /// The entry of a failure that no ping has followed.
  private Optional<Entry> failure(Heartbeat heartbeat) {
    Instant ping = entry(heartbeat).flatMap(Entry::lastPing).orElse(Instant.MIN);
    return map.get(heartbeat.name() + FAILURE)
        .filter(entry ->
            entry
                .lastPing()
                .filter(at -> at.isAfter(ping) && !Instants.isFromFuture(at, loop.now()))
                .isPresent());
  }

  /// Takes an alert that a sender or a rule has sent, changed or not, as a ping.
  public void arrived(Alert alert) {
    if (byAlertName.isEmpty() || alert.isResolved(loop.now())) {
      return;
    }
    for (String name : List.of(alert.labels().get(Labels.ALERT_NAME), "")) {
      for (Heartbeat each : byAlertName.getOrDefault(name, List.of())) {
        // A batch of matching alerts causes one write.
        if (Matcher.all(each.matchers(), alert.labels())
            && entry(each)
                .flatMap(Entry::lastPing)
                .filter(loop.now().minusMillis(250)::isBefore)
                .isEmpty()) {
          var _ = ping(each);
        }
      }
    }
  }

  private CompletionStage<Void> write(Heartbeat heartbeat, Optional<Instant> ping) {
    var entry = new Entry(loop.now(), ping, loop.now());
    ReplicatedMap.Writes<String, Entry> writes = map.writes();
    for (String key : new TreeSet<>(List.of(heartbeat.name(), key(heartbeat)))) {
      writes.put(key, map.get(key).map(old -> HeartbeatSchema.merge(old, entry)).orElse(entry));
    }
    return writes.done();
  }

  private Optional<Entry> entry(Heartbeat heartbeat) {
    return map.get(key(heartbeat));
  }

  /// The key of the entry in force. A ping from a clock that was ahead wins every merge, so a
  /// second entry stands in until a real ping has passed it. If the clock was behind instead, it
  /// jumps past the ping without confirming that entry, and the ping counts again.
  private String key(Heartbeat heartbeat) {
    Optional<Instant> ping = map.get(heartbeat.name()).flatMap(Entry::lastPing);
    if (ping.isEmpty()) {
      return heartbeat.name();
    }
    String standIn = heartbeat.name() + "@" + ping.get();
    boolean wrong =
        Instants.isFromFuture(ping.get(), loop.now())
            || map.get(standIn)
                .filter(entry -> entry.confirmedAt().plus(MAX_GRACE).isAfter(ping.get()))
                .isPresent();
    return wrong ? standIn : heartbeat.name();
  }

  private Status status(Heartbeat heartbeat) {
    Optional<Entry> entry = entry(heartbeat);
    Optional<Instant> ping = entry.flatMap(Entry::lastPing);
    Instant due =
        ping.or(() -> entry.map(Entry::since)).orElse(loop.now()).plus(heartbeat.timeout());
    State inTime = ping.isPresent() ? State.OK : State.WAITING;
    return new Status(
        heartbeat,
        loop.now().isAfter(due) || failure(heartbeat).isPresent() ? State.MISSING : inTime,
        ping,
        due);
  }

  private void schedule() {
    if (started && !checking && !(configured.isEmpty() && raised.isEmpty())) {
      checking = true;
      loop.after(CHECK_INTERVAL, this::check);
    }
  }

  private void check() {
    checking = false;
    schedule();
    Instant now = loop.now();
    if (!cluster.isInMajority() || Duration.between(checkedAt, now).abs().compareTo(PAUSE) > 0) {
      listeningSince = now;
    }
    checkedAt = now;
    var missing = new HashSet<Labels>();
    var statuses = new ArrayList<Status>();
    for (Heartbeat each : configured.values()) {
      Duration confirmEvery =
          key(each).equals(each.name()) ? CONFIRM_INTERVAL : Instants.WRONG_CLOCK;
      if (entry(each)
          .filter(entry ->
              entry.confirmedAt().plus(confirmEvery).isAfter(now)
                  && !Instants.isFromFuture(entry.since(), now))
          .isEmpty()) {
        var _ = write(each, Optional.empty());
      }
      failure(each)
          .filter(entry -> entry.confirmedAt().plus(CONFIRM_INTERVAL).isBefore(now))
          .ifPresent(entry ->
              map.put(each.name() + FAILURE, new Entry(entry.since(), entry.lastPing(), now)));
      Status status = status(each);
      statuses.add(status);
      Optional<Alert> firing = notices.firing(each.labels());
      if (status.state() != State.MISSING) {
        // Without a newer ping, a peer has raised it under another timeout.
        if (firing.isPresent()
            && status
                .lastPingAt()
                .filter(ping ->
                    !BuiltInAlerts.text(ping).equals(firing.get().annotations().get("last_ping")))
                .isPresent()) {
          notices.resolve(each.labels());
        }
      } else if (firing.isPresent() || mayStart(status)) {
        missing.add(each.labels());
        // Members that know different pings must not overwrite each other.
        notices.raise(
            each.labels(), firing.map(Alert::annotations).orElseGet(() -> annotations(status)));
      }
    }
    raised.stream().filter(labels -> !missing.contains(labels)).forEach(notices::resolve);
    raised = missing;
    metrics.checked(statuses);
  }

  private boolean mayStart(Status status) {
    Duration grace = Collections.min(List.of(status.heartbeat().timeout(), MAX_GRACE));
    boolean isOverdue =
        loop.now().isAfter(status.dueAt().plus(REPLICATION))
            && loop.now().isAfter(listeningSince.plus(grace));
    return (isOverdue || failure(status.heartbeat()).isPresent())
        && cluster.isInformed()
        && !cluster.hasStalled();
  }

  private Labels annotations(Status status) {
    String name = status.heartbeat().name();
    String summary =
        failure(status.heartbeat())
            .flatMap(Entry::lastPing)
            .map(at ->
                "The job of the heartbeat %s failed at %s".formatted(name, BuiltInAlerts.text(at)))
            .orElse(
                "The heartbeat %s was due at %s"
                    .formatted(name, BuiltInAlerts.text(status.dueAt())));
    String last = status.lastPingAt().map(BuiltInAlerts::text).orElse("never");
    return Labels.of(Map.of("summary", summary, "last_ping", last));
  }
}
