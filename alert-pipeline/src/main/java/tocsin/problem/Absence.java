package tocsin.problem;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// Something that was there and is gone, such as a Prometheus. Its problem lasts until it is back,
/// or until a person retires it.
///
/// @param id names it in commands and links, and is the same on all members
/// @param subject that of its problem
/// @param observer the member that lacks it, or empty if all members see the same
/// @param evidence what its detector needs to recognize its return
/// @param cause what is wrong
public record Absence(
    String id,
    String kind,
    Labels subject,
    String observer,
    Instant lastSeen,
    Labels evidence,
    String cause) {
  /// Each kind of alarm about a dead sender is raised within this time after it was last heard.
  public static final Duration DETECTION = Duration.ofMinutes(20);

  /// What stopped longer ago before any member noticed is no news, as after an upgrade.
  public static final Duration NEWS = Duration.ofMinutes(45);

  private static final Set<String> SENDERS =
      Set.of(
          ProblemKind.SOURCE_SILENT.word(),
          ProblemKind.SAMPLES_STOPPED.word(),
          ProblemKind.WATCHDOG_EXPIRED.word());

  /// An absence that all members see.
  public static Absence of(
      ProblemKind kind, Labels subject, Instant lastSeen, Labels evidence, String cause) {
    return new Absence(idOf(kind, subject), kind.word(), subject, "", lastSeen, evidence, cause);
  }

  /// The same as only one member's.
  public Absence seenBy(String member) {
    return new Absence(id, kind, subject, member, lastSeen, evidence, cause);
  }

  void write(FieldWriter out) {
    out.text(id)
        .text(kind)
        .labels(subject)
        .text(observer)
        .instant(lastSeen)
        .labels(evidence)
        .text(cause);
  }

  static Absence read(FieldReader in) {
    return new Absence(
        in.text(),
        in.text(),
        Labels.of(in.texts()),
        in.text(),
        in.instant(),
        Labels.of(in.texts()),
        in.text());
  }

  static String idOf(ProblemKind kind, Labels subject) {
    return subject.with(Labels.ALERT_NAME, kind.alarmName()).fingerprint().toString();
  }

  /// The sentence with which an alarm says how to end it.
  public static String howToRetire(ProblemKind kind, Labels subject) {
    return "If this is intended, run `tocsin retire %s`, or press Retire on the console's Health page."
        .formatted(idOf(kind, subject));
  }

  /// Its problem.
  ///
  /// @param advice what to do unless it is intended
  public Problem problem(ProblemKind of, Problem.State state, String advice) {
    return new Problem(of, subject, state, cause, advice + " " + howToRetire(of, subject));
  }

  /// Whether another kind of problem may report the same dead sender.
  boolean mayBeSameSender(Absence other, Optional<String> teamLabel) {
    return !kind.equals(other.kind)
        && SENDERS.containsAll(List.of(kind, other.kind))
        && Duration.between(lastSeen, other.lastSeen).abs().compareTo(DETECTION) < 0
        && AlarmLabels.mayStandFor(subject, other.subject, teamLabel);
  }

  String key() {
    return id + observer;
  }
}
