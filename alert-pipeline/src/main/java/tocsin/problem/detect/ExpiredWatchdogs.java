package tocsin.problem.detect;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.Absence;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;

/// Finds the senders of alerts that have died: their `Watchdog` was refreshed regularly, and has
/// expired without a resolution.
final class ExpiredWatchdogs implements Detector {
  /// For how long a `Watchdog` must have been refreshed.
  private static final Duration REGULAR = Duration.ofMinutes(2);

  /// A restart with other external labels is over within this time.
  private static final Duration RESTART = Duration.ofMinutes(15);

  private final ProblemMonitor.Dependencies dependencies;
  private final Supplier<ProblemMonitor.Config> config;

  /// When each was first posted, if this member saw that. A script may backdate its one alert.
  private Optional<Map<Labels, Optional<Instant>>> firstPosts = Optional.empty();

  private List<Labels> labels = List.of();

  ExpiredWatchdogs(
      ProblemMonitor.Dependencies dependencies, Supplier<ProblemMonitor.Config> config) {
    this.dependencies = dependencies;
    this.config = config;
  }

  @Override
  public Duration pause() {
    return Duration.ofSeconds(15);
  }

  @Override
  public List<Problem> find(Instant now) {
    List<Alert> all =
        dependencies.pipeline().views().candidates(List.of(AlarmLabels.WATCHDOG)).stream()
            .filter(alert -> AlarmLabels.WATCHDOG.matches(alert.labels()))
            .toList();
    firstPosts =
        Optional.of(all.stream().collect(Collectors.toMap(Alert::labels, this::seenFirstAt)));
    var lastOfPair = new HashMap<Labels, Alert>();
    for (Alert alert : all) {
      lastOfPair.merge(
          sender(alert), alert, BinaryOperator.maxBy(Comparator.comparing(Alert::endsAt)));
    }
    for (Absence absence : open()) {
      Alert last = lastOfPair.get(absence.subject());
      if (hasHeartbeat(absence.evidence()) || (last != null && !isGone(last, all, now))) {
        dependencies.absences().end(absence);
      }
    }
    for (Alert alert : lastOfPair.values()) {
      if (isGone(alert, all, now) && wasRegular(alert) && isNews(alert, now)) {
        dependencies.absences().add(absence(alert));
      }
    }
    List<Absence> open = open();
    labels =
        Stream.concat(all.stream().map(Alert::labels), open.stream().map(Absence::evidence))
            .distinct()
            .toList();
    if (open.isEmpty()) {
      return List.of();
    }
    var reported =
        DeadSenders.besides(
                ProblemKind.WATCHDOG_EXPIRED,
                dependencies.pipeline().views(),
                config.get().teamLabel())
            .unlessUnheard(this::reachesIntegration);
    return open.stream().map(absence -> problem(absence, reported, now)).toList();
  }

  private boolean reachesIntegration(Labels alarm) {
    return dependencies.pipeline().config().route().match(alarm).stream()
        .anyMatch(route -> !dependencies.host().reach().discards(route.receiver()));
  }

  private List<Absence> open() {
    return dependencies.absences().open(ProblemKind.WATCHDOG_EXPIRED);
  }

  /// The death of the only sender is news however long ago it was.
  private boolean isNews(Alert expired, Instant now) {
    return now.isBefore(expired.endsAt().plus(Absence.NEWS))
        || !lastHeardOfAnySender().isAfter(expired.endsAt());
  }

  /// The labels of every `Watchdog` at the last search.
  List<Labels> labels() {
    return labels;
  }

  /// The alerts of Tocsin's own rules count, because these may have replaced the sender's.
  private Instant lastHeardOfAnySender() {
    return dependencies.pipeline().views().all().stream()
        .filter(alert ->
            !AlarmLabels.isAlarm(alert.labels())
                && !alert.generatorUrl().equals(dependencies.externalUrl()))
        .map(Alert::updatedAt)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  private boolean isGone(Alert watchdog, List<Alert> all, Instant now) {
    return watchdog.isExpired(now)
        && !dependencies.hasRaised(watchdog)
        && !hasHeartbeat(watchdog.labels())
        && all.stream().noneMatch(other -> replaces(other, watchdog));
  }

  private boolean wasRegular(Alert watchdog) {
    Instant firstPost =
        Instants.later(watchdog.startsAt(), seenFirstAt(watchdog).orElse(watchdog.startsAt()));
    return !firstPost.plus(REGULAR).isAfter(watchdog.updatedAt());
  }

  /// Empty for an alert that was there when this member started.
  private Optional<Instant> seenFirstAt(Alert alert) {
    return firstPosts.flatMap(
        known -> known.getOrDefault(alert.labels(), Optional.of(alert.updatedAt())));
  }

  /// Whether the same Prometheus goes on with other external labels. Servers in different clusters
  /// often have one URL, so the new alert must also have begun as the old one stopped. A reload
  /// keeps the start of an alert.
  private boolean replaces(Alert newer, Alert old) {
    if (old.generatorUrl().isEmpty()
        || !old.generatorUrl().equals(newer.generatorUrl())
        || !newer.updatedAt().isAfter(old.updatedAt())) {
      return false;
    }
    if (seenFirstAt(newer).isEmpty() && newer.startsAt().equals(old.startsAt())) {
      return true;
    }
    Instant began = seenFirstAt(newer).orElse(newer.startsAt());
    return began.isAfter(old.updatedAt()) && began.isBefore(old.updatedAt().plus(RESTART));
  }

  /// A heartbeat has the user's own timeout for a `Watchdog`.
  private boolean hasHeartbeat(Labels watchdog) {
    return config.get().heartbeats().stream()
        .anyMatch(each -> !each.matchers().isEmpty() && Matcher.all(each.matchers(), watchdog));
  }

  private static Labels sender(Alert alert) {
    return AlarmLabels.withoutReplica(AlarmLabels.subject(alert.labels()));
  }

  private static Absence absence(Alert last) {
    Labels sender = sender(last);
    return Absence.of(
        ProblemKind.WATCHDOG_EXPIRED,
        sender,
        last.updatedAt(),
        last.labels(),
        "The sender of Watchdog%s has stopped; it was last heard at %s"
            .formatted(
                sender.isEmpty() ? "" : sender, last.updatedAt().truncatedTo(ChronoUnit.SECONDS)));
  }

  /// Without a majority, the refreshes may be going to the other members. Whoever has silenced the
  /// `Watchdog` knows that its sender may stop.
  private Problem problem(Absence absence, DeadSenders reported, Instant now) {
    boolean needsAlarm =
        dependencies.cluster().isInMajority()
            && dependencies.pipeline().silences().muting(absence.evidence(), now).isEmpty()
            && !reported.includes(absence.subject(), absence.lastSeen());
    return absence.problem(
        ProblemKind.WATCHDOG_EXPIRED,
        needsAlarm ? State.FIRING : State.PENDING,
        "Check that Prometheus, and do not trust the resolutions of its alerts.");
  }
}
