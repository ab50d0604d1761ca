package tocsin.problem;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.PhoneNumbers;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.Scope;

/// Something that is wrong now. It holds no secret or phone number.
///
/// @param subject the labels of its alert, without name and severity. A team's problem has the
///   team's label
/// @param cause what is wrong
/// @param advice what to do
/// @param lost the labels of the alerts that wait or were lost because of it, most urgent first
public record Problem(
    ProblemKind kind, Labels subject, State state, String cause, String advice, List<Labels> lost) {
  /// For how long an event is reported after it has passed, such as a lost alert.
  public static final Duration RECENT = Duration.ofMinutes(45);

  private static final int MAX_LOST = 100;
  private static final int MAX_NAMES = 5;
  private static final int MAX_ERROR = 300;

  /// Whether a problem needs an alert.
  public enum State {
    /// It is only listed.
    QUIET,
    /// It starts no alert yet, but keeps one firing that any member has started.
    PENDING,
    FIRING;

    /// The name in the API and the metric.
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// A problem that has lost no known alert.
  public Problem(ProblemKind kind, Labels subject, State state, String cause, String advice) {
    this(kind, subject, state, cause, advice, List.of());
  }

  /// A problem of the whole server that raises no alert.
  public static Problem quiet(ProblemKind kind, String summary, String advice) {
    return new Problem(kind, Labels.EMPTY, State.QUIET, summary, advice);
  }

  /// The problem of an alert that its detector has sent.
  public static Problem of(ProblemKind kind, Alert alert, String advice) {
    return new Problem(
        kind,
        AlarmLabels.subject(alert.labels()),
        State.FIRING,
        alert.annotations().get("summary"),
        advice);
  }

  public Problem with(State other) {
    return new Problem(kind, subject, other, cause, advice, lost);
  }

  /// The same as a team's, if there is one.
  public Problem ownedBy(Optional<Scope> owner) {
    Labels owned =
        owner.map(team -> subject.with(team.label(), team.values().getFirst())).orElse(subject);
    return new Problem(kind, owned, state, cause, advice, lost);
  }

  /// The same with lost alerts. Their order is the same on all members.
  public Problem losing(Stream<Labels> alerts) {
    Comparator<Labels> urgentFirst =
        Comparator.comparing((Labels alert) -> !AlarmLabels.isUrgent(alert))
            .thenComparing(Severity::of)
            .thenComparing(Comparator.naturalOrder());
    List<Labels> first = alerts.distinct().sorted(urgentFirst).limit(MAX_LOST).toList();
    return new Problem(kind, subject, state, cause, advice, first);
  }

  /// The same for one of more problems than can have an alarm.
  Problem among(int others) {
    return new Problem(
        kind, subject, state, cause + " (and " + others + " more like it)", advice, lost);
  }

  /// The cause, and the names of the first lost alerts.
  public String summary() {
    if (lost.isEmpty()) {
      return cause;
    }
    return cause + ". Undelivered: " + firstFew(lost.stream().map(Problem::nameOf));
  }

  /// Lists the first few in order, as in `a, b and others`.
  public static String names(Stream<String> all) {
    return firstFew(all.sorted());
  }

  private static String firstFew(Stream<String> all) {
    List<String> names = all.distinct().toList();
    return names.size() > MAX_NAMES
        ? String.join(", ", names.subList(0, MAX_NAMES)) + " and others"
        : String.join(", ", names);
  }

  /// Like [#names], for alerts.
  public static String namesOf(Collection<Alert> alerts) {
    return names(alerts.stream().map(alert -> nameOf(alert.labels())));
  }

  private static String nameOf(Labels alert) {
    return alert.find(Labels.ALERT_NAME).orElse("an unnamed alert");
  }

  /// Shortens an error that is already without secrets. A gateway may have quoted a phone number in
  /// it.
  public static String excerpt(String error) {
    String line = PhoneNumbers.hide(error.replaceAll("[\\s\\p{Cntrl}]+", " ").strip());
    return line.codePointCount(0, line.length()) > MAX_ERROR
        ? line.substring(0, line.offsetByCodePoints(0, MAX_ERROR)) + "..."
        : line;
  }
}
