package tocsin.problem.detect;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tocsin.alert.AlarmText;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.oncall.BuiltInAlerts;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemKind.Origin;

/// The one place from which alarms leave, to the member's own pipeline and to external
/// Alertmanagers. [#send] and [#sent] are thread-safe; the rest is confined to the pipeline's loop.
public final class AlarmOutlet {
  /// Of an alarm that ends when no member renews it. A longer one delays the resolution. A shorter
  /// one ends while a single member restarts.
  private static final Duration LIFETIME = Duration.ofMinutes(2);

  /// Of an alarm that a member resolves. It ends those whose cause went away during a restart.
  private static final Duration PIPELINE_LIFETIME = Duration.ofMinutes(10);

  private static final String DESCRIPTION = "description";

  private final ProblemMonitor.Dependencies parts;
  private final Supplier<ProblemMonitor.Config> config;

  /// The last version of each alarm that a detector times itself.
  private final Map<Labels, Alert> timed = new ConcurrentHashMap<>();

  public AlarmOutlet(ProblemMonitor.Dependencies parts, Supplier<ProblemMonitor.Config> config) {
    this.parts = parts;
    this.config = config;
  }

  ProblemMonitor.Dependencies parts() {
    return parts;
  }

  Supplier<ProblemMonitor.Config> config() {
    return config;
  }

  /// Sends an alarm of [Origin#DETECTOR] at once, unless it is turned off. It keeps its place among
  /// the alerts of rules, which it may have to inhibit.
  public void send(Alert alarm) {
    Labels text = AlarmText.withoutRepetitions(alarm.annotations());
    if (!text.has(DESCRIPTION)) {
      text = text.with(DESCRIPTION, "See the Cluster page.");
    }
    timed.put(alarm.labels(), annotated(alarm, text));
    if (config.get().settings().allows(kindOf(alarm).alarm().orElseThrow())) {
      parts.ruleAlerts().accept(List.of(annotated(alarm, AlarmText.complete(text))));
    }
  }

  private static Alert annotated(Alert alarm, Labels annotations) {
    return new Alert(
        alarm.labels(),
        annotations,
        alarm.startsAt(),
        alarm.endsAt(),
        alarm.updatedAt(),
        alarm.generatorUrl(),
        false);
  }

  /// The problems whose alarms detectors have given to [#send].
  public List<Problem> sent(Instant now) {
    timed.values().removeIf(alarm -> alarm.isResolved(now));
    return timed.values().stream()
        .map(alarm -> Problem.of(kindOf(alarm), alarm, alarm.annotations().get(DESCRIPTION)))
        .toList();
  }

  /// The labels of a problem's alarm before relabeling. A detector may have lowered its severity.
  Labels usualLabels(Problem problem) {
    Labels usual = AlarmLabels.of(problem.kind(), problem.subject());
    Labels lowered = AlarmLabels.withSeverity(problem.kind(), usual, "warning");
    return timed.containsKey(lowered) && !timed.containsKey(usual) ? lowered : usual;
  }

  private static ProblemKind kindOf(Alert alarm) {
    return ProblemKind.ofAlarm(alarm.name()).orElseThrow();
  }

  /// Raises an alarm in the own pipeline, or keeps it firing.
  void raise(ProblemKind kind, Labels labels, Labels annotations) {
    boolean isResolvedByMembers = kind.alarm().orElseThrow().origin() == Origin.PIPELINE;
    notices(kind).raise(labels, annotations, isResolvedByMembers ? PIPELINE_LIFETIME : LIFETIME);
  }

  void resolve(ProblemKind kind, Labels labels) {
    notices(kind).resolve(labels);
  }

  /// The alarm with these labels, if any member has raised it.
  Optional<Alert> firing(ProblemKind kind, Labels labels) {
    return notices(kind).firing(labels);
  }

  /// Sends an alarm to external Alertmanagers. Their routes are unknown, so it has its usual
  /// labels.
  void forward(Alert alarm) {
    parts.externalAlerts().accept(List.of(alarm));
  }

  /// An alarm as a rule would send it now.
  Alert alert(ProblemKind kind, Labels labels, Labels annotations, Instant start) {
    Instant now = parts.loop().now();
    return new Alert(
        labels,
        annotations,
        Instants.earlier(start, now),
        now.plus(LIFETIME),
        now,
        link(kind),
        false);
  }

  private BuiltInAlerts notices(ProblemKind kind) {
    return parts.host().notices(link(kind));
  }

  private String link(ProblemKind kind) {
    return parts.externalUrl() + "/" + kind.page();
  }
}
