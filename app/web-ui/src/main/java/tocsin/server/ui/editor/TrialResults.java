package tocsin.server.ui.editor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.api.tocsin.ReplayResource.ReplayRange;
import tocsin.server.http.RequestScope;
import tocsin.server.replay.ReplaySummary;
import tocsin.server.replay.Replays;
import tocsin.server.rulecheck.RuleChecker;
import tocsin.server.ui.page.Phrases;

/// Runs the checks and the replay of a draft, and words their results.
record TrialResults(Trials trials, Replays replays) {
  /// Each rule takes several queries.
  private static final int MAX_CHECKED = 100;

  /// A result that comes with the response works behind any load balancer. A longer replay gets a
  /// link instead, before a proxy gives up.
  private static final Duration REPLAY_WAIT = Duration.ofSeconds(25);

  private static final Duration POLL = Duration.ofMillis(100);

  /// @param summary a sentence with the counts
  record Checked(String summary, List<Found> findings) {}

  /// @param tone `critical` or `warning`
  record Found(String rule, int line, String tone, String severity, String message) {}

  /// @param verdict empty while it is running
  record Replayed(String id, Optional<ReplaySummary> verdict) {}

  Checked check(RuleGroupSpec group) {
    RuleChecker checker = trials.checker(RequestScope.current(), group);
    List<RuleSpec> rules = group.rules().stream().limit(MAX_CHECKED).toList();
    List<Found> found =
        rules.stream()
            .flatMap(rule ->
                checker.check(rule).stream()
                    .map(each ->
                        new Found(
                            rule.name(),
                            rule.line(),
                            each.isError() ? "critical" : "warning",
                            each.severity(),
                            each.cause().text())))
            .toList();
    return new Checked(
        "Checked %s%s against live data: %s"
            .formatted(
                rules.size() < group.rules().size() ? "the first " : "",
                Phrases.count(rules.size(), "rule"),
                found.isEmpty() ? "no findings" : Phrases.count(found.size(), "finding")),
        found);
  }

  /// Replays a draft against the stored group.
  ///
  /// @throws IllegalArgumentException if the replay cannot start, or fails
  Replayed replay(ReplayRange range, List<RuleGroupSpec> stored, RuleGroupSpec draft)
      throws InterruptedException {
    Replays.Job job =
        replays
            .begin(trials.replay(RequestScope.current(), range, stored, draft))
            .orElseThrow(
                () -> new IllegalArgumentException("Other replays are waiting; try again later."));
    for (long polls = REPLAY_WAIT.dividedBy(POLL); polls > 0; polls--) {
      switch (job.state()) {
        case Replays.State.Done(var report) -> {
          return new Replayed(job.id(), Optional.of(ReplaySummary.of(report)));
        }
        case Replays.State.Failed(String reason) ->
            throw new IllegalArgumentException("The replay failed: " + reason);
        case Replays.State.Waiting _, Replays.State.Running _ -> Thread.sleep(POLL);
      }
    }
    return new Replayed(job.id(), Optional.empty());
  }
}
