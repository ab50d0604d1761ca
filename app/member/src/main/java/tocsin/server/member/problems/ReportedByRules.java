package tocsin.server.member.problems;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;

/// Holds back an alarm while a rule of the same name reports its cause, so that one cause gives one
/// notification. Users' copies of the shipped rule file have such rules, in Tocsin or in
/// Prometheus. Each alarm's delay is longer than the `for` of its rule, so the rule comes first.
record ReportedByRules(Detector detector, PipelinePart pipeline, ActiveConfiguration config)
    implements Detector {
  /// The labels that distinguish the causes of a kind, in both the alarm and the rule's alert.
  private static final Map<ProblemKind, List<String>> CAUSE =
      Map.of(
          ProblemKind.TEAM_CONFIG_REJECTED, List.of(TeamProblems.SCOPE),
          ProblemKind.TEAM_LIMIT_REACHED, List.of(TeamProblems.SCOPE, TeamProblems.LIMIT),
          ProblemKind.SERIES_WITHOUT_SOURCE, List.of("kind"));

  @Override
  public List<Problem> find(Instant now) throws Exception {
    var stored = new HashMap<ProblemKind, List<Alert>>();
    var found = new ArrayList<Problem>();
    for (Problem problem : detector.find(now)) {
      boolean isReported =
          problem.state() == State.FIRING
              && (isSentElsewhere(problem.kind())
                  || stored.computeIfAbsent(problem.kind(), this::alerts).stream()
                      .anyMatch(alert -> reports(alert, problem, now)));
      found.add(isReported ? problem.with(State.PENDING) : problem);
    }
    return found;
  }

  private List<Alert> alerts(ProblemKind kind) {
    var name = List.of(Matcher.equal(Labels.ALERT_NAME, kind.alarmName()));
    return pipeline.loop().ask(() -> pipeline.pipeline().views().candidates(name)).join();
  }

  /// The description of the alarm itself ends with the advice.
  private static boolean reports(Alert alert, Problem problem, Instant now) {
    return alert.name().equals(problem.kind().alarmName())
        && !alert.isResolved(now)
        && !alert.annotations().get("description").endsWith(problem.advice())
        && CAUSE.getOrDefault(problem.kind(), List.of()).stream()
            .allMatch(name -> alert.labels().get(name).equals(problem.subject().get(name)));
  }

  /// The alerts of rules cannot be seen if they go only to external Alertmanagers.
  private boolean isSentElsewhere(ProblemKind kind) {
    Configuration current = config.current();
    return !current.settings().outgoing().alerting().ownPipeline()
        && config.serverRules().stream()
            .flatMap(group -> group.rules().stream())
            .anyMatch(rule -> rule.name().equals(kind.alarmName()));
  }
}
