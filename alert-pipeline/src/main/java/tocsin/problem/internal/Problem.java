package tocsin.problem.internal;

import tocsin.alert.Alert;
import tocsin.alert.internal.PhoneNumbers;
import tocsin.labels.Labels;
import tocsin.labels.Scope;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Something that is wrong now. It holds no secret or phone number.
///
/// @param subject the labels of its alert, without name and severity. A team's problem has the
///   team's label
/// @param summary what is wrong
/// @param advice what to do
public record Problem(
        ProblemKind kind, Labels subject, State state, String summary, String advice) {
    /// For how long something is reported that may be gone on purpose. Its resolution then arrives
    /// within an hour.
    public static final Duration MAYBE_INTENDED = Duration.ofMinutes(45);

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
        return new Problem(kind, subject, other, summary, advice);
    }

    /// The same as a team's, if there is one.
    public Problem ownedBy(Optional<Scope> owner) {
        return owner.map(team ->
                        new Problem(
                                kind,
                                subject.with(team.label(), team.values().getFirst()),
                                state,
                                summary,
                                advice))
                .orElse(this);
    }

    /// Lists the first few in order, as in `a, b and others`.
    public static String names(Stream<String> all) {
        List<String> names = all.distinct().sorted().toList();
        return names.size() > MAX_NAMES
                ? String.join(", ", names.subList(0, MAX_NAMES)) + " and others"
                : String.join(", ", names);
    }

    /// Like [#names], for alerts.
    public static String namesOf(Collection<Alert> alerts) {
        return names(
                alerts.stream()
                        .map(alert ->
                                alert.labels().find(Labels.ALERT_NAME).orElse("an unnamed alert")));
    }

    /// Shortens an error that is already without secrets. A gateway may have quoted a phone number
    /// in it.
    public static String excerpt(String error) {
        String line = PhoneNumbers.hide(error.replaceAll("[\\s\\p{Cntrl}]+", " ").strip());
        return line.codePointCount(0, line.length()) > MAX_ERROR
                ? line.substring(0, line.offsetByCodePoints(0, MAX_ERROR)) + "..."
                : line;
    }
}
