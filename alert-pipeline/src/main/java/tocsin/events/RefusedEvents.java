package tocsin.events;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import tocsin.history.RejectionRecorder;
import tocsin.labels.Labels;
import tocsin.problem.Detector;
import tocsin.problem.LostAlerts;
import tocsin.problem.LostAlerts.Lost;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.reason.Reason;

/// Reports the invalid triggers that came with a valid key. Each is a lost page, because its sender
/// does not repeat it. A limit that refuses a trigger has an alarm of its own.
public final class RefusedEvents implements Detector {
  /// A label that is longer may be why its event was refused, and is not kept.
  private static final int MAX_LABEL = 256;

  private static final int MAX_LABELS = 50;

  private final InstantSource clock;
  private final RejectionRecorder history;
  private final Predicate<Labels> wouldNotify;
  private final Map<String, LostAlerts> bySender = new ConcurrentSkipListMap<>();

  /// @param wouldNotify is called on the pipeline's loop
  public RefusedEvents(
      InstantSource clock, RejectionRecorder history, Predicate<Labels> wouldNotify) {
    this.clock = clock;
    this.history = history;
    this.wouldNotify = wouldNotify;
  }

  /// Thread-safe.
  ///
  /// @param sent the labels that could be read
  public void add(EventSender sender, Labels sent, String error) {
    Labels small =
        sent.filter(name ->
            name.length() + sent.get(name).length() <= MAX_LABEL
                && (sent.size() <= MAX_LABELS || name.equals(Labels.ALERT_NAME)));
    Labels alert = sender.labelsOf(small);
    history.add(Reason.ALERT_INVALID, alert, error);
    bySender
        .computeIfAbsent(sender.name(), _ -> new LostAlerts())
        .add(alert, error, clock.instant());
  }

  @Override
  public List<Problem> find(Instant now) {
    var problems = new ArrayList<Problem>();
    bySender.forEach((sender, all) -> {
      List<Lost> lost = all.recent(now).toList();
      if (!lost.isEmpty()) {
        problems.add(problem(sender, lost));
      }
    });
    return problems;
  }

  private Problem problem(String sender, List<Lost> lost) {
    List<Labels> unmuted = lost.stream().map(Lost::alert).filter(wouldNotify).toList();
    return new Problem(
            ProblemKind.EVENT_REFUSED,
            Labels.of("sender", sender),
            unmuted.isEmpty() ? Problem.State.PENDING : Problem.State.FIRING,
            "An event of the sender %s was refused: %s"
                .formatted(sender, Problem.excerpt(lost.getFirst().cause())),
            "Look at that sender for the failure that it tried to report, and correct its events.")
        .losing(unmuted.stream());
  }
}
