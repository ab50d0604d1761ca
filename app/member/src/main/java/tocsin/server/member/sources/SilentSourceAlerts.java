package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.problem.Absence;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.promql.SourceSeries;
import tocsin.rules.AlertSink;
import tocsin.server.sources.SourceReport;

/// Raises, renews and resolves `TocsinSourceSilent`. Every member sends the same alert, and the
/// pipeline notifies it once. Not thread-safe.
///
/// The alert inhibits the source's pages on absence, so it must outlast them: it is resolved only
/// when the rules have seen that the source is back.
final class SilentSourceAlerts {
  static final String NAME = "TocsinSourceSilent";

  private static final Logger LOG = LoggerFactory.getLogger(SilentSourceAlerts.class);
  private static final String LAST_SAMPLE = "last_sample";

  /// Outlasts a restart, and the wait before a resolution.
  private static final Duration LIFETIME = Duration.ofMinutes(15);

  private static final Duration RENEWAL = Duration.ofMinutes(1);

  /// A delay that falls by this much shows that a backlog is still arriving.
  private static final Duration CATCHING_UP = Duration.ofSeconds(15);

  private final AlertSink sink;
  private final String link;
  private final Function<Absence, List<String>> affected;
  private final Map<Labels, Alert> firing = new TreeMap<>();
  private final Map<Labels, Ending> ending = new HashMap<>();

  private record Ending(Instant since, Duration delay) {}

  /// @param affected gives the names of the rules' alerts that fired for a source when it stopped;
  ///   it may block
  SilentSourceAlerts(AlertSink sink, String externalUrl, Function<Absence, List<String>> affected) {
    this.affected = affected;
    this.sink = sink;
    this.link = externalUrl + "/sources";
  }

  /// A source's silence since its last sample.
  static Absence absence(Labels source, Instant lastSample) {
    return Absence.of(
        ProblemKind.SOURCE_SILENT,
        source,
        lastSample,
        Labels.EMPTY,
        summary(source, Optional.of(lastSample)));
  }

  /// The same for targets that were removed, or whose server has died behind a relay.
  static Absence stoppedTargets(Labels source, Instant lastSample) {
    String summary =
        "The targets with %s have stopped at %s."
            .formatted(SourceReport.nameOf(source), text(lastSample));
    return Absence.of(ProblemKind.SOURCE_SILENT, source, lastSample, Labels.EMPTY, summary);
  }

  private static String summary(Labels source, Optional<Instant> lastSample) {
    String subject =
        source.isEmpty()
            ? "No sender has sent samples"
            : "The source " + SourceReport.nameOf(source) + " has sent no samples";
    return subject + lastSample.map(at -> " since " + text(at)).orElse("") + ".";
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /// The labels of the alert about a source.
  static Labels labelsOf(Labels source, boolean isWarning) {
    Labels usual = AlarmLabels.of(ProblemKind.SOURCE_SILENT, source);
    return isWarning
        ? AlarmLabels.withSeverity(ProblemKind.SOURCE_SILENT, usual, "warning")
        : usual;
  }

  /// Whether a stored alert was raised here, and is no copy for another route.
  static boolean isOriginal(Alert stored) {
    return stored.annotations().has(LAST_SAMPLE);
  }

  private static Labels annotations(String summary, String description, Optional<Instant> last) {
    String lastSample = last.map(SilentSourceAlerts::text).orElse("unknown");
    return Labels.of("summary", summary, "description", description, LAST_SAMPLE, lastSample);
  }

  /// The sources whose alerts this member keeps firing.
  Set<Labels> sources() {
    return new TreeSet<>(firing.keySet());
  }

  boolean isFiring(Labels source) {
    return firing.containsKey(source);
  }

  /// The last sample before a source fell silent, to the second.
  Optional<Instant> lastSample(Labels source) {
    try {
      return Optional.ofNullable(firing.get(source))
          .map(alert -> Instant.parse(alert.annotations().get(LAST_SAMPLE)));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /// Continues an alert from before this member started.
  void restore(Labels source, boolean isWarning, Alert stored) {
    firing.put(source, stored.labelled(labelsOf(source, isWarning)));
  }

  /// Raises the alert, or keeps it firing with the severity that it has.
  ///
  /// @param isExpected whether `expect` lists the source, so that only a reload retires it
  void silent(
      Labels source,
      Optional<Instant> lastSample,
      boolean isExpected,
      boolean isWarning,
      Instant now) {
    String remedy =
        isExpected
            ? "If it is gone for good, remove it from expect in evaluation.per_source."
            : Absence.howToRetire(ProblemKind.SOURCE_SILENT, source);
    String description =
        "Rules cannot detect problems there, nor see that firing alerts have ended. Check the"
            + " Prometheus and its remote write. "
            + remedy;
    raise(
        source,
        isWarning,
        () -> annotations(summary(source, lastSample), description, lastSample),
        now);
  }

  /// Raises the warning about [#stoppedTargets], or keeps it firing. It replaces an alert from when
  /// their sender was silent too.
  void stopped(Absence targets, Instant now) {
    Labels source = targets.subject();
    Alert known = firing.get(source);
    if (known != null && !known.annotations().get("summary").equals(targets.cause())) {
      firing.remove(source);
      if (!known.labels().equals(labelsOf(source, true))) {
        sink.acceptAlarm(known.heardAt(now).endingAt(now));
      }
    }
    raise(
        source,
        true,
        () -> annotations(targets.cause(), describe(targets), Optional.of(targets.lastSeen())),
        now);
  }

  private String describe(Absence targets) {
    List<String> names = affected.apply(targets);
    String ended =
        names.isEmpty()
            ? ""
            : "These alerts end with them, recovered or not: "
                + Problem.names(names.stream())
                + ". ";
    return ended
        + "If you removed the targets, retire them. Otherwise check their Prometheus. If it writes"
        + " through a relay, name your sources in evaluation.per_source, so that their alerts stay"
        + " open. "
        + Absence.howToRetire(ProblemKind.SOURCE_SILENT, targets.subject());
  }

  private void raise(Labels source, boolean isWarning, Supplier<Labels> annotations, Instant now) {
    ending.remove(source);
    if (firing.containsKey(source)) {
      renew(source, RENEWAL, now);
    } else if (firing.keySet().stream()
        .noneMatch(wider -> !wider.isEmpty() && SourceSeries.hasLabels(source, wider))) {
      // Entries with different labels know one server under several names.
      LOG.atWarn()
          .addKeyValue("sender", SourceReport.nameOf(source))
          .log("A source has stopped sending samples");
      send(
          source,
          new Alert(
              labelsOf(source, isWarning),
              annotations.get(),
              now,
              now.plus(LIFETIME),
              now,
              link,
              false));
    }
  }

  /// Keeps an alert from expiring while this member cannot judge. It does so seldom, because its
  /// peers may know better.
  void keep(Labels source, Instant now) {
    renew(source, LIFETIME.dividedBy(2), now);
  }

  private void renew(Labels source, Duration after, Instant now) {
    Alert alert = firing.get(source);
    if (alert != null && !now.isBefore(alert.updatedAt().plus(after))) {
      send(source, alert.heardAt(now).endingAt(now.plus(LIFETIME)));
    }
  }

  private void send(Labels source, Alert alert) {
    firing.put(source, alert);
    sink.acceptAlarm(alert);
  }

  /// Resolves the alert once the source has caught up and `wait` has passed. It is not renewed
  /// meanwhile, which could undo a peer's resolution.
  void ended(Labels source, Duration delay, Duration wait, Instant now) {
    Alert alert = firing.get(source);
    if (alert == null) {
      return;
    }
    Ending end = ending.get(source);
    if (end == null) {
      ending.put(source, new Ending(now, delay));
    } else if (delay.plus(CATCHING_UP).compareTo(end.delay()) < 0) {
      ending.put(source, new Ending(now, delay));
      renew(source, RENEWAL, now);
    } else if (!now.isBefore(end.since().plus(wait)) && now.isAfter(alert.startsAt())) {
      firing.remove(source);
      ending.remove(source);
      LOG.atInfo()
          .addKeyValue("sender", SourceReport.nameOf(source))
          .log("A silent source is back, or was retired");
      sink.acceptAlarm(alert.heardAt(now).endingAt(now));
    }
  }
}
