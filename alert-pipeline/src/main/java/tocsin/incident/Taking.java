package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tocsin.alert.Severity;
import tocsin.duration.Instants;
import tocsin.labels.Labels;

/// A person has taken a group, so that alerts like hers are acknowledged when they join it.
///
/// @param at when she took it
/// @param actedAt when she last took it or added a note
/// @param until when her own acknowledgements expire
/// @param onCall who was on call for the group, which a handoff changes
/// @param route the settings of the group's route, which an edit changes
/// @param teamLabels the labels that can name a team
/// @param kinds the name, team and severity of each alert that she acknowledged
public record Taking(
    String by,
    String comment,
    Instant at,
    Instant actedAt,
    Instant until,
    String onCall,
    String route,
    List<String> teamLabels,
    List<Labels> kinds) {
  /// The longest that a taking delays the steps of an alert which nobody has seen.
  public static final Duration WINDOW = Duration.ofMinutes(30);

  private static final String SEVERITY = "severity";

  static Labels kind(Labels alert, List<String> teamLabels) {
    return alert.filter(name ->
        name.equals(Labels.ALERT_NAME) || name.equals(SEVERITY) || teamLabels.contains(name));
  }

  Instant coversUntil() {
    return Instants.earlier(actedAt.plus(WINDOW), until);
  }

  /// Whether she has acknowledged an alert of this name and team that is at least as severe.
  boolean covers(Labels alert) {
    Labels joining = kind(alert, teamLabels).without(List.of(SEVERITY));
    return kinds.stream()
        .anyMatch(kind ->
            kind.without(List.of(SEVERITY)).equals(joining)
                && isNoWorse(alert.get(SEVERITY), kind.get(SEVERITY)));
  }

  /// An unknown severity may be worse than any other.
  private static boolean isNoWorse(String joining, String taken) {
    return joining.equals(taken)
        || (Severity.of(joining) != Severity.OTHER
            && Severity.of(taken) != Severity.OTHER
            && Severity.rank(joining) >= Severity.rank(taken));
  }

  /// Whether an acknowledgement is one of this taking, and not of a later incident.
  boolean gave(Acknowledgement ack) {
    return ack.by().equals(by) && (ack.isJoined() || !ack.episode().isAfter(at));
  }

  Taking actedOn(Instant now) {
    return new Taking(by, comment, at, now, until, onCall, route, teamLabels, kinds);
  }
}
