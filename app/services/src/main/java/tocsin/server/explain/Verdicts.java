package tocsin.server.explain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import tocsin.reason.Reason;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.PathLine.Weight;
import tocsin.server.explain.path.Stage;

/// Chooses what a verdict says after an alert's outcome.
///
/// Only findings that can account for the outcome compete: a route that nearly matched does not
/// explain a receiver's error. The weightiest is always taken, and others of its sort follow while
/// the sentence stays short. Ordinary findings are taken only if nothing is unusual.
final class Verdicts {
  private static final int MAX_WORDS = 28;

  /// The outcomes that no mistake or muting has caused, and which a sequence can therefore explain.
  private static final Set<Reason> UNHINDERED =
      EnumSet.of(
          Reason.SENT,
          Reason.RESOLUTION_SENT,
          Reason.GROUP_WAIT,
          Reason.GROUP_INTERVAL,
          Reason.ENDED_BEFORE_FLUSH,
          Reason.QUEUED,
          Reason.SENDING,
          Reason.DELIVERY_RETRYING,
          Reason.UNKNOWN);

  private Verdicts() {}

  static List<PathLine> causes(Cause outcome, List<PathLine> path) {
    List<PathLine> ranked =
        path.stream()
            .filter(each -> each.weight() != Weight.NONE && accountsFor(each, outcome.reason()))
            .sorted(Comparator.comparing(PathLine::weight).thenComparingInt(Verdicts::place))
            .toList();
    var chosen = new ArrayList<PathLine>();
    int words = words(outcome.text());
    for (PathLine each : ranked) {
      boolean fits = words + words(each.clause()) <= MAX_WORDS;
      boolean isNew = chosen.stream().noneMatch(other -> other.clause().equals(each.clause()));
      if (chosen.isEmpty()
          ? fits || each.leads()
          : fits && isNew && each.leads() == chosen.getFirst().leads()) {
        chosen.add(each);
        words += words(each.clause());
      }
    }
    return chosen;
  }

  /// Equal weights keep the order of the path, with two exceptions. A silence or inhibition is
  /// written for fewer alerts than a route, and so says more; an ordinary origin says least.
  private static int place(PathLine finding) {
    return switch (finding.stage()) {
      case MUTING -> -1;
      case ALERT -> finding.leads() ? 0 : 1;
      default -> 0;
    };
  }

  private static int words(String text) {
    return text.split(" ", -1).length;
  }

  private static boolean accountsFor(PathLine finding, Reason outcome) {
    Stage stage = finding.stage();
    boolean mutes = stage == Stage.MUTING && finding.kind() == PathLine.Kind.DECISION;
    boolean isStale = finding.kind() == PathLine.Kind.DIFFERENCE;
    if (finding.weight() == Weight.SEQUENCE) {
      return UNHINDERED.contains(outcome);
    }
    return switch (outcome) {
      case SENT -> true;
      case NO_INTEGRATIONS -> stage == Stage.ROUTE;
      case GROUP_WAIT, GROUP_INTERVAL, NOT_NEEDED -> finding.weight() == Weight.LIKELY;
      case SILENCED -> mutes;
      case ENDED_BEFORE_FLUSH -> stage == Stage.ALERT && finding.leads();
      case INHIBITED -> mutes || isStale;
      case TIME_MUTED -> mutes || (stage == Stage.ROUTE && finding.weight() == Weight.LIKELY);
      case DELIVERY_RETRYING, DELIVERY_REJECTED -> isStale;
      default -> false;
    };
  }

  /// The stage at which an alert has stopped or is waiting.
  static Stage stage(Reason outcome) {
    return switch (outcome) {
      case ALERTS_REFUSED,
          ALERT_INVALID,
          ALERT_TOO_LARGE,
          ALERT_LIMIT,
          ALERT_NAME_LIMIT,
          ALERT_MEMORY,
          POSTED_ENDED ->
          Stage.ALERT;
      case NO_INTEGRATIONS, OUTSIDE_SCOPE -> Stage.ROUTE;
      case GROUP_LIMIT, GROUP_WAIT, GROUP_INTERVAL, DISPATCH_NOT_STARTED, ENDED_BEFORE_FLUSH ->
          Stage.GROUP;
      case INHIBITED, SILENCED, TIME_MUTED -> Stage.MUTING;
      case ACKNOWLEDGED, NOT_NEEDED -> Stage.ON_CALL;
      default -> Stage.NOTIFICATION;
    };
  }
}
