package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.config.settings.SourceTimeout;
import tocsin.labels.Labels;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.problem.detect.DeadSenders;
import tocsin.promql.SourceSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;

/// Finds a sender that has died while others go on, if an alert has ended for lack of its samples.
///
/// Samples do not name their sender. So a sender is a batch of `up` series that stopped together,
/// without stale markers. An alert is its own if it has more labels in common with one of these
/// than with any other `up`.
public final class StoppedSenders implements Detector {
  /// The last samples of a batch are at most this far apart.
  private static final Duration TOGETHER = Duration.ofMinutes(2);

  /// An alert that ends sooner after the last sample has seen a real recovery.
  private static final Duration LAST_EVALUATION = Duration.ofMinutes(2);

  /// The ended alerts that are compared with all targets, for each batch.
  private static final int MAX_ALERTS = 200;

  /// The targets of a batch by which its return is recognized.
  private static final int MAX_REMEMBERED = 50;

  /// In the evidence of an absence, this says that no other sender has the same labels.
  private static final String UNIQUE = "unique";

  /// Later, the samples that show when a series began may have been deleted.
  private static final Duration RENAMING = Duration.ofDays(1);

  private static final List<String> TARGET = List.of("job", "instance");

  private final SeriesSource.Selector up;
  private final PipelinePart pipeline;
  private final ActiveConfiguration config;
  private final Absences absences;
  private final PlannedEnds ends;

  /// The last samples of the batches at the previous search. A sender that only lags has advanced
  /// since.
  private Set<Instant> previous = Set.of();

  public StoppedSenders(
      SeriesSource store, PipelinePart pipeline, ActiveConfiguration config, Absences absences) {
    this.absences = absences;
    this.up = store.prepare(List.of(SourceActivity.UP));
    this.ends = new PlannedEnds(store);
    this.pipeline = pipeline;
    this.config = config;
  }

  @Override
  public Duration pause() {
    return Duration.ofSeconds(30);
  }

  @Override
  public List<Problem> find(Instant now)
      throws SourceException, InterruptedException, ExecutionException {
    Configuration current = config.current();
    if (current.rules().isEmpty() || current.settings().sourceTimeout().isOff()) {
      return List.of();
    }
    var stopped = new ArrayList<ScrapedTarget>();
    var others = new ArrayList<ScrapedTarget>();
    long from = now.minus(Absence.NEWS).minus(TOGETHER).toEpochMilli();
    for (ScrapedTarget target : ScrapedTarget.read(up, from, now.toEpochMilli())) {
      (isOverdue(target, current.settings().sourceTimeout(), now) ? stopped : others).add(target);
    }
    for (Absence absence : absences.open(ProblemKind.SAMPLES_STOPPED)) {
      if (isBack(absence, stopped, now) || isBack(absence, others, now)) {
        absences.end(absence);
      }
    }
    // If all have stopped, the source is silent.
    if (!stopped.isEmpty() && !others.isEmpty()) {
      remember(batches(stopped), others, current, now);
    }
    List<Absence> open = absences.open(ProblemKind.SAMPLES_STOPPED);
    if (open.isEmpty()) {
      return List.of();
    }
    DeadSenders reported =
        pipeline
            .loop()
            .ask(() ->
                DeadSenders.besides(
                    ProblemKind.SAMPLES_STOPPED, pipeline.pipeline().views(), config.teamLabel()))
            .get();
    return open.stream().map(absence -> problem(absence, reported)).toList();
  }

  private void remember(
      List<List<ScrapedTarget>> batches,
      List<ScrapedTarget> others,
      Configuration current,
      Instant now)
      throws SourceException, InterruptedException, ExecutionException {
    List<Alert> ended = batches.isEmpty() ? List.of() : endedAlerts(current, now);
    for (List<ScrapedTarget> batch : batches) {
      Instant last = lastOf(batch);
      if (previous.contains(last) && last.plus(Absence.NEWS).isAfter(now)) {
        Optional<Absence> absence = absence(batch, others, ended);
        Set<Labels> own = batch.stream().map(ScrapedTarget::labels).collect(Collectors.toSet());
        if (absence.isPresent()
            && ends.search(own::contains, last, now) == PlannedEnds.End.UNEXPLAINED) {
          absences.add(absence.get());
        }
      }
    }
    previous = batches.stream().map(batch -> lastOf(batch)).collect(Collectors.toSet());
  }

  /// Whether one of these targets shows that the sender goes on, under the same or other labels.
  private boolean isBack(Absence absence, List<ScrapedTarget> targets, Instant now)
      throws SourceException {
    long lastSeen = absence.lastSeen().toEpochMilli();
    for (ScrapedTarget target : targets) {
      if (target.last() <= lastSeen) {
        continue;
      }
      boolean wasItsTarget = absence.evidence().has(address(target));
      if (SourceSeries.hasLabels(target.labels(), absence.subject())) {
        if (wasItsTarget || absence.evidence().has(UNIQUE)) {
          return true;
        }
      } else if (wasItsTarget
          && absence.lastSeen().plus(RENAMING).isAfter(now)
          && !target.hasSample(lastSeen - Duration.ofHours(1).toMillis(), lastSeen)) {
        return true;
      }
    }
    return false;
  }

  private static Problem problem(Absence absence, DeadSenders reported) {
    boolean isReported = reported.includes(absence.subject(), absence.lastSeen());
    String example = absence.evidence().without(List.of(UNIQUE)).name(0);
    return absence.problem(
        ProblemKind.SAMPLES_STOPPED,
        isReported ? State.PENDING : State.FIRING,
        "Check the Prometheus that scrapes " + example + ".");
  }

  private static String address(ScrapedTarget target) {
    return target.labels().retain(TARGET).toString();
  }

  private static Instant lastOf(List<ScrapedTarget> batch) {
    return Instant.ofEpochMilli(batch.getFirst().last());
  }

  private static boolean isOverdue(ScrapedTarget target, SourceTimeout timeout, Instant now) {
    Duration allowed = timeout.of(Optional.of(Duration.ofMillis(target.interval())));
    return !target.hasEnded()
        && target.interval() > 0
        && target.last() + allowed.toMillis() < now.toEpochMilli();
  }

  /// The newest come first, also within a batch.
  private static List<List<ScrapedTarget>> batches(List<ScrapedTarget> stopped) {
    var batches = new ArrayList<List<ScrapedTarget>>();
    for (ScrapedTarget target :
        stopped.stream()
            .sorted(Comparator.comparingLong(ScrapedTarget::last).reversed())
            .toList()) {
      if (batches.isEmpty()
          || target.last() + TOGETHER.toMillis() < batches.getLast().getFirst().last()) {
        batches.add(new ArrayList<>());
      }
      batches.getLast().add(target);
    }
    return batches;
  }

  static Set<String> ruleNames(Configuration config) {
    return config.liveRules().stream()
        .flatMap(group -> group.rules().stream())
        .map(RuleSpec::name)
        .collect(Collectors.toSet());
  }

  private List<Alert> endedAlerts(Configuration current, Instant now)
      throws InterruptedException, ExecutionException {
    Set<String> names = ruleNames(current);
    return pipeline.loop().ask(() -> pipeline.pipeline().views().all()).get().stream()
        .filter(alert -> alert.isResolved(now) && names.contains(alert.name()))
        .toList();
  }

  private Optional<Absence> absence(
      List<ScrapedTarget> batch, List<ScrapedTarget> others, List<Alert> ended) {
    Instant last = lastOf(batch);
    Labels first = AlarmLabels.withoutReplica(batch.getFirst().labels());
    Labels sender =
        first
            .without(List.of(Labels.METRIC_NAME, "job", "instance"))
            .filter(name ->
                batch.stream().allMatch(each -> each.labels().get(name).equals(first.get(name))));
    boolean isUnique = inCommon(sender, others) < sender.size();
    // A Prometheus that restarts without a target writes no stale marker for it.
    if (batch.size() == 1 && !isUnique) {
      return Optional.empty();
    }
    List<Alert> lost =
        ended.stream()
            .filter(alert ->
                alert.startsAt().isBefore(last.plus(LAST_EVALUATION))
                    && alert.endsAt().isAfter(last.plus(LAST_EVALUATION)))
            .filter(alert -> SourceGroups.mayHold(sender, alert.labels()))
            .limit(MAX_ALERTS)
            .filter(alert -> inCommon(alert.labels(), batch) > inCommon(alert.labels(), others))
            .toList();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    var evidence = new HashMap<String, String>();
    batch.stream().limit(MAX_REMEMBERED).forEach(each -> evidence.put(address(each), "true"));
    if (isUnique) {
      evidence.put(UNIQUE, "true");
    }
    String cause =
        "Alerts have ended only because the samples of %d target(s)%s stopped at %s"
            .formatted(
                batch.size(),
                sender.isEmpty() ? "" : " with " + sender,
                last.truncatedTo(ChronoUnit.SECONDS));
    return Optional.of(
        Absence.of(ProblemKind.SAMPLES_STOPPED, sender, last, Labels.of(evidence), cause));
  }

  /// The most labels that one of the targets has in common with these.
  private static int inCommon(Labels all, List<ScrapedTarget> targets) {
    Labels labels = AlarmLabels.withoutReplica(all);
    return targets.stream()
        .mapToInt(target ->
            labels.filter(name -> labels.get(name).equals(target.labels().get(name))).size())
        .max()
        .orElse(0);
  }
}
