package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Settings;
import tocsin.config.settings.SourceTimeout;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.ProblemKind;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SourceException;
import tocsin.rules.SampleCoverage;
import tocsin.rules.group.SourceDirectory.Liveness;
import tocsin.rules.group.SourceDirectory.Silence;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.time.RuleTiming;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.sources.SourceReport.State;
import tocsin.storage.local.LocalStore;

/// Decides which sources are silent. Every member does so by itself, from its stored samples.
///
/// A source is watched if it has sent `up` or is expected. It is silent once this member has been
/// able to receive for the whole timeout, and has got no newer sample. [#needsAlert] says which
/// silences are reported. The alert goes on when the store has forgotten the source, until the
/// source returns or is retired.
///
/// Without `per_source`, the sources are [InferredSources]. Nobody has said that those must stay,
/// so the alert is a warning while another source lives, and [PlannedEnds] raise none. Targets
/// whose sender goes on have *stopped*: they keep no alert open, and only `cluster` or `prometheus`
/// raises a warning for them.
///
/// One thread calls [#check]; any may read the results.
final class SourceMonitor {
  /// A longer time between two checks means that the process was paused.
  private static final Duration PAUSE = Duration.ofSeconds(45);

  /// The longest time for which the alert outlasts its cause.
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  /// Within this time, all members have removed the rules of a retired source.
  private static final Duration RETIREMENT = Duration.ofSeconds(90);

  /// The longest time for which an alert waits to see whether other sources have died too.
  private static final Duration DOUBT = Duration.ofSeconds(25);

  private static final int MAX_EXCLUDED = 50;

  private final LocalStore store;
  private final SilentSourceAlerts alerts;
  private final Absences absences;
  private final Duration retained;
  private final SourceReaders readers;
  private final PlannedEnds ends;

  /// Sources with fewer labels come first, so that theirs is the one alert about a server.
  private final Map<Labels, SourceActivity> followed =
      new TreeMap<>(Comparator.comparingInt(Labels::size).thenComparing(Comparator.naturalOrder()));

  /// The sources with an alert that this process has watched.
  private final Set<Labels> watched = new HashSet<>();

  /// By source, as they were at the start of the check.
  private Map<Labels, Absence> absent = Map.of();

  private Instant checkedAt = Instant.EPOCH;
  private Instant listeningSince = Instant.EPOCH;
  private boolean wasInMajority;
  private volatile Map<Labels, Status> statuses = Map.of();
  private volatile Liveness ofAll = Liveness.UNKNOWN;
  private volatile List<Labels> outlasting = List.of();
  private final Silences silences = new Silences();

  /// What one check knows of this member.
  ///
  /// @param targets those that were scraped recently
  /// @param completeSince its [SampleCoverage]
  /// @param peersAgree whether all members have the same rule groups; it may block
  record Situation(
      Configuration config,
      Sources.Found found,
      Set<Labels> inferred,
      List<ScrapedTarget> targets,
      boolean isInMajority,
      long completeSince,
      BooleanSupplier peersAgree,
      Instant now) {
    /// Whether no setting tells sources apart.
    boolean infersSources() {
      return PerSource.split(config.settings().perSource()).isEmpty();
    }
  }

  record Status(
      State state, Liveness liveness, Optional<Instant> lastSample, Optional<Duration> delay) {
    boolean isOverdue() {
      return state == State.SILENT || state == State.WAITING;
    }
  }

  /// @param retention that of the store
  SourceMonitor(
      LocalStore store,
      SilentSourceAlerts alerts,
      Absences absences,
      Duration retention,
      ParserOptions syntax) {
    this.readers = new SourceReaders(store, syntax);
    this.ends = new PlannedEnds(store);
    this.store = store;
    this.alerts = alerts;
    this.absences = absences;
    this.retained =
        (retention.isPositive()
                ? Collections.min(List.of(retention, Sources.MEMORY))
                : Sources.MEMORY)
            .minus(MAX_WAIT);
  }

  /// By source, in order.
  Map<Labels, Status> statuses() {
    return statuses;
  }

  /// @param source empty for a rule that reads all sources
  Liveness liveness(Labels source) {
    if (source.isEmpty()) {
      return ofAll;
    }
    Status status = statuses.get(source);
    return status == null ? Liveness.UNKNOWN : status.liveness();
  }

  List<Silence> silences() {
    return silences.current();
  }

  /// The silent sources whose samples have become too old for a search to find.
  List<Labels> outlasting() {
    return outlasting;
  }

  /// Blocks.
  void check(Situation at) throws SourceException {
    absent =
        absences.open(ProblemKind.SOURCE_SILENT).stream()
            .collect(Collectors.toMap(Absence::subject, each -> each));
    follow(at);
    for (SourceActivity activity : followed.values()) {
      activity.update(at.now().toEpochMilli());
    }
    if (!isListening(at)) {
      listeningSince = at.now();
    }
    checkedAt = at.now();
    wasInMajority = at.isInMajority();

    var next = new TreeMap<Labels, Status>();
    for (var each : followed.entrySet()) {
      next.put(each.getKey(), judge(each.getKey(), each.getValue(), at));
    }
    statuses = next;
    ofAll = livenessOfAll(at);
    endRetired(at);
    endAbsences();
    boolean raisesAlarms =
        at.config().settings().problems().allows(ProblemKind.SOURCE_SILENT.alarm().orElseThrow());
    silences.update(raisesAlarms ? next : Map.of(), alerts, at.now());
  }

  /// Without `per_source`, rules that read no series end when every source that a live rule reads
  /// is silent.
  private Liveness livenessOfAll(Situation at) throws SourceException {
    List<Status> overdue = statuses.values().stream().filter(Status::isOverdue).toList();
    if (overdue.isEmpty() || !at.infersSources()) {
      return Liveness.ALIVE;
    }
    // The answer for a source that sends is reused for a minute.
    Instant minute = at.now().truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
    for (var each : statuses.entrySet()) {
      if (each.getValue().liveness() == Liveness.ALIVE
          && (each.getKey().isEmpty()
              ? readers.readsTargetOutside(stoppedBesides(List.of()), at)
              : readers.isRead(each.getKey(), minute, at))) {
        return Liveness.ALIVE;
      }
    }
    return overdue.stream().allMatch(each -> each.liveness() == Liveness.DEAD)
        ? Liveness.DEAD
        : Liveness.UNKNOWN;
  }

  /// Some sources, and those that were overdue or retired at the last check.
  private Set<Labels> stoppedBesides(List<Labels> sources) {
    var stopped = new HashSet<>(sources);
    statuses.forEach((source, status) -> {
      if (!source.isEmpty() && (status.isOverdue() || status.liveness() == Liveness.DEAD)) {
        stopped.add(source);
      }
    });
    return stopped;
  }

  private void endAbsences() {
    for (Absence absence : absent.values()) {
      if (!hasState(absence.subject(), State.SILENT, State.STOPPED, State.WAITING, State.RETIRED)) {
        absences.end(absence);
      }
    }
    for (Absence absence : absences.retired(ProblemKind.SOURCE_SILENT)) {
      if (hasState(absence.subject(), State.SENDING, State.SILENT, State.STOPPED)) {
        absences.end(absence);
      }
    }
  }

  private boolean hasState(Labels source, State... states) {
    Status status = statuses.get(source);
    return status != null && List.of(states).contains(status.state());
  }

  /// What is known of a source's last sample once the store has forgotten it.
  private Optional<Instant> rememberedSample(Labels source) {
    return Optional.ofNullable(absent.get(source))
        .map(Absence::lastSeen)
        .or(() -> alerts.lastSample(source));
  }

  /// The alerts that this one inhibits end at once only if all members have reloaded. Those of a
  /// source that a restart has retired are left to expire.
  private void endRetired(Situation at) {
    watched.retainAll(alerts.sources());
    for (Labels source : alerts.sources()) {
      if (hasState(source, State.SENDING, State.WAITING, State.SILENT, State.STOPPED)) {
        watched.add(source);
      } else if (hasState(source, State.RETIRED)) {
        alerts.ended(source, Duration.ZERO, RETIREMENT, at.now());
      } else {
        boolean haveEnded = watched.contains(source) && at.peersAgree().getAsBoolean();
        alerts.ended(source, Duration.ZERO, haveEnded ? Duration.ZERO : MAX_WAIT, at.now());
      }
    }
  }

  private void follow(Situation at) {
    var wanted = new HashSet<>(at.found().files().keySet());
    if (at.infersSources()) {
      wanted.addAll(at.inferred());
      // An alert goes on when other labels come to tell sources apart.
      reported().filter(InferredSources::mayBeInferred).forEach(wanted::add);
      // The alerts of a source that is back may still be pending again.
      silences.alarmed().stream().filter(InferredSources::isUncertain).forEach(wanted::add);
      statuses.forEach((source, status) -> {
        if (status.state() == State.STOPPED
            && status.lastSample().filter(at.now().minus(retained)::isBefore).isPresent()) {
          wanted.add(source);
        }
      });
    }
    at.found().excluded().keySet().stream().limit(MAX_EXCLUDED).forEach(wanted::add);
    outlasting = reported().filter(source -> hasOutlastedItsSamples(source, at)).toList();
    wanted.addAll(outlasting);
    followed.forEach((source, activity) -> {
      if (!wanted.contains(source)) {
        activity.close();
      }
    });
    followed.keySet().retainAll(wanted);
    readers.retain(wanted);
    ends.retain(wanted);
    wanted.forEach(source ->
        followed.computeIfAbsent(
            source, _ -> new SourceActivity(store, source, at.now().toEpochMilli())));
  }

  /// The sources whose alert this member or a peer has raised.
  private Stream<Labels> reported() {
    return Stream.concat(alerts.sources().stream(), absent.keySet().stream()).distinct();
  }

  /// Samples that are gone sooner were deleted, which retires their source. A member that is still
  /// copying its peers' samples cannot tell.
  private boolean hasOutlastedItsSamples(Labels source, Situation at) {
    return at.config().settings().perSource().stream().anyMatch(entry -> entry.allows(source))
        && rememberedSample(source)
            .filter(last ->
                at.completeSince() > last.toEpochMilli() || last.plus(retained).isBefore(at.now()))
            .isPresent();
  }

  /// Without a majority, only the samples of another source show that senders can reach it.
  private boolean isListening(Situation at) {
    Duration shortest = at.config().settings().sourceTimeout().shortest();
    Instant recently = at.now().minus(shortest.multipliedBy(3).dividedBy(4));
    return at.completeSince() != SampleCoverage.NONE
        && Duration.between(checkedAt, at.now()).abs().compareTo(PAUSE) < 0
        && at.isInMajority() == wasInMajority
        && (wasInMajority
            || followed.values().stream().anyMatch(each -> each.heardAt().isAfter(recently)));
  }

  private Status judge(Labels source, SourceActivity activity, Situation at)
      throws SourceException {
    SourceTimeout setting = at.config().settings().sourceTimeout();
    Instant now = at.now();
    boolean isWatched =
        !setting.isOff()
            && (activity.hasUp()
                || alerts.isFiring(source)
                || absent.containsKey(source)
                || isExpected(source, at));
    if ((isWatched || !source.isEmpty()) && isOverdue(activity, setting, now)) {
      activity.scan(at.found().written(), now.toEpochMilli());
    }
    Optional<Instant> last = activity.lastSample().or(() -> rememberedSample(source));
    if (at.found().excluded().containsKey(source)) {
      return new Status(State.EXCLUDED, Liveness.UNKNOWN, last, activity.delay());
    }
    if (!isWatched) {
      return new Status(State.UNWATCHED, Liveness.ALIVE, last, activity.delay());
    }
    if (!isOverdue(activity, setting, now)) {
      if (alerts.isFiring(source)) {
        alerts.ended(
            source, activity.delay().orElse(Duration.ZERO), untilEvaluated(at.config()), now);
      }
      return new Status(State.SENDING, Liveness.ALIVE, last, activity.delay());
    }
    boolean isExpected = isExpected(source, at);
    Optional<Absence> absence =
        isExpected ? Optional.empty() : last.map(time -> SilentSourceAlerts.absence(source, time));
    if (absence.isPresent() && isRetired(absence.get(), at)) {
      return new Status(State.RETIRED, Liveness.DEAD, last, activity.delay());
    }
    Duration quiet =
        Duration.between(Collections.max(List.of(activity.heardAt(), listeningSince)), now);
    Others others = others(source, quiet, at);
    Duration timeout = timeout(activity, setting);
    boolean hasStopped =
        last.isPresent() && endOf(source, last.get(), at) == PlannedEnds.End.SENDER_GOES_ON;
    if (quiet.compareTo(others == Others.QUIET ? timeout.plus(DOUBT) : timeout) < 0) {
      alerts.keep(source, now);
      State reported = hasStopped ? State.STOPPED : State.SILENT;
      return new Status(
          alerts.isFiring(source) ? reported : State.WAITING,
          Liveness.UNKNOWN,
          last,
          activity.delay());
    }
    if (hasStopped) {
      reportStopped(source, activity, last.orElseThrow(), at);
      return new Status(State.STOPPED, Liveness.DEAD, last, activity.delay());
    }
    boolean needsAlert = needsAlert(source, activity, last.orElse(now), at);
    if (needsAlert && !isReportedAsAnother(source, last.orElse(now), at)) {
      boolean isWarning =
          others != Others.NONE || (at.infersSources() && InferredSources.isUncertain(source));
      alerts.silent(source, last, isExpected, isWarning, now);
      if (alerts.isFiring(source)) {
        absence.ifPresent(absences::add);
      }
    }
    boolean isDead = last.filter(now.minus(setting.ofWatchdog())::isBefore).isEmpty();
    return new Status(
        needsAlert ? State.SILENT : State.UNWATCHED,
        isDead ? Liveness.DEAD : Liveness.UNKNOWN,
        last,
        activity.delay());
  }

  private void reportStopped(Labels source, SourceActivity activity, Instant last, Situation at)
      throws SourceException {
    Absence absence = SilentSourceAlerts.stoppedTargets(source, last);
    if (InferredSources.isUncertain(source) || !needsAlert(source, activity, last, at)) {
      alerts.ended(source, Duration.ZERO, Duration.ZERO, at.now());
      Optional.ofNullable(absent.get(source)).ifPresent(absences::end);
    } else if (!isReportedAsAnother(source, last, at)) {
      alerts.stopped(absence, at.now());
      if (alerts.isFiring(source)) {
        absences.add(absence);
      }
    }
  }

  /// A source that a setting names must stay, however its targets have ended.
  private PlannedEnds.End endOf(Labels source, Instant last, Situation at) throws SourceException {
    return at.infersSources() && !source.isEmpty()
        ? ends.of(source, last, at.now())
        : PlannedEnds.End.UNEXPLAINED;
  }

  private boolean isRetired(Absence absence, Situation at) throws SourceException {
    Labels source = absence.subject();
    if (absences.isRetired(absence)) {
      return true;
    }
    if (!at.infersSources()) {
      return false;
    }
    for (Absence retired : absences.retired(ProblemKind.SOURCE_SILENT)) {
      if (isSameEnd(source, absence.lastSeen(), retired.subject(), retired.lastSeen())) {
        return true;
      }
    }
    boolean isPlanned = hasEndedOnPurpose(source, absence.lastSeen(), at);
    if (isPlanned && absent.containsKey(source)) {
      absences.end(absence);
    }
    return isPlanned;
  }

  /// If the last server loses all its targets, its service discovery is more likely broken.
  private boolean hasEndedOnPurpose(Labels source, Instant last, Situation at)
      throws SourceException {
    Instant later = last.plus(at.config().settings().sourceTimeout().shortest().dividedBy(2));
    return switch (endOf(source, last, at)) {
      case UNEXPLAINED, SENDER_GOES_ON -> false;
      case RENAMED -> true;
      case REMOVED ->
          followed.values().stream()
              .flatMap(each -> each.lastSample().stream())
              .anyMatch(later::isBefore);
    };
  }

  /// Whether an alert from when other labels told sources apart is about the same silence.
  private boolean isReportedAsAnother(Labels source, Instant last, Situation at) {
    if (!at.infersSources() || alerts.isFiring(source) || absent.containsKey(source)) {
      return false;
    }
    for (Labels other : reported().toList()) {
      Optional<Instant> otherLast = rememberedSample(other);
      if (otherLast.isPresent() && isSameEnd(source, last, other, otherLast.get())) {
        return true;
      }
    }
    return false;
  }

  /// An alert gives its last sample only to the second.
  private static boolean isSameEnd(Labels source, Instant last, Labels other, Instant otherLast) {
    return SourceGroups.mayHold(source, other) && otherLast.plusSeconds(1).isAfter(last);
  }

  /// What the other sources do while an inferred one is overdue.
  private enum Others {
    /// None lives, or a setting names the sources.
    NONE,
    /// One is not overdue yet, but may have stopped at the same time.
    QUIET,
    SENDING
  }

  private Others others(Labels source, Duration quiet, Situation at) throws SourceException {
    Others found = Others.NONE;
    if (!at.infersSources()) {
      return found;
    }
    for (var each : followed.entrySet()) {
      SourceActivity other = each.getValue();
      // Servers without a label of their own are only known as part of all senders.
      boolean isAll = each.getKey().isEmpty() && !source.isEmpty();
      if ((!isAll && SourceGroups.mayHold(source, each.getKey()))
          || isOverdue(other, at.config().settings().sourceTimeout(), at.now())) {
        continue;
      }
      if (!other.heardAt().isAfter(at.now().minus(quiet.dividedBy(2)))) {
        found = Others.QUIET;
      } else if (!isAll || readers.readsTargetOutside(stoppedBesides(List.of(source)), at)) {
        return Others.SENDING;
      }
    }
    return found;
  }

  private static boolean isExpected(Labels source, Situation at) {
    return at.config().settings().perSource().stream()
        .anyMatch(entry -> entry.expected().contains(source));
  }

  /// A silence matters if a live rule reads the source. Unless the source is expected, one that an
  /// earlier process left unreported stays so.
  private boolean needsAlert(Labels source, SourceActivity activity, Instant last, Situation at)
      throws SourceException {
    if (isExpected(source, at)) {
      return at.found().files().getOrDefault(source, Set.of()).isEmpty()
          || readers.isRead(source, last, at);
    }
    Duration timeout = timeout(activity, at.config().settings().sourceTimeout());
    // Only the member's own pipeline remembers an alert across a restart.
    boolean wasUnreported =
        !alerts.isFiring(source)
            && !absent.containsKey(source)
            && activity.delay().isEmpty()
            && at.config().settings().outgoing().alerting().ownPipeline()
            && activity.wasRunningAfter(last.plus(timeout.multipliedBy(2)));
    return !wasUnreported && readers.isRead(source, last, at);
  }

  /// Until a sample has been seen to arrive, only the age of the newest one is known.
  private static boolean isOverdue(SourceActivity activity, SourceTimeout setting, Instant now)
      throws SourceException {
    if (activity.lastSample().isEmpty()) {
      return true;
    }
    Duration quiet =
        Duration.between(
            activity.delay().isPresent() ? activity.heardAt() : activity.lastSample().get(), now);
    return quiet.compareTo(setting.shortest()) >= 0
        && quiet.compareTo(timeout(activity, setting)) >= 0;
  }

  private static Duration timeout(SourceActivity activity, SourceTimeout setting)
      throws SourceException {
    return activity.lastSample().isEmpty()
        ? setting.withoutSamples()
        : setting.of(activity.interval());
  }

  /// The time for a scrape or a recording rule, and then for an alerting rule, to take a turn.
  private static Duration untilEvaluated(Configuration config) {
    Settings.Evaluation defaults = config.settings().evaluation();
    Duration longest =
        config.rules().stream()
            .map(group ->
                group
                    .interval()
                    .orElse(defaults.interval())
                    .multipliedBy(2)
                    .plus(group.queryOffset().orElse(defaults.queryOffset())))
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return Collections.min(
        List.of(longest.plus(RuleTiming.DEFAULT.settling().batchAge()), MAX_WAIT));
  }
}
