package tocsin.server.adapters;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import tocsin.labels.Labels;
import tocsin.loop.LoopThread;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.reload.ConfigReader;
import tocsin.server.shadow.rules.RuleShadow;

/// The problems that only the process around a member knows.
///
/// @param hasOwnAlert whether `TocsinConfigInvalid` reports a refused reload
public record ProcessProblems(
    ConfigReader reader,
    RuleShadow shadowRules,
    List<LoopThread> loops,
    BooleanSupplier teamsAreOpen,
    boolean hasOwnAlert)
    implements Detector {
  @Override
  public List<Problem> find(Instant now) {
    var found = new ArrayList<Problem>();
    if (reader.refused().isPresent()) {
      found.add(
          new Problem(
              ProblemKind.RELOAD_FAILED,
              Labels.EMPTY,
              hasOwnAlert ? Problem.State.QUIET : Problem.State.FIRING,
              "Configuration reload failed",
              "The log has the errors. Correct the files, and reload."));
    }
    reader
        .quarantined()
        .forEach(each ->
            found.add(
                Problem.quiet(
                    ProblemKind.RULE_FILE_INVALID,
                    "The rule file " + each.file() + " is invalid",
                    "The Rules page has the errors. Correct the file, and" + " reload.")));
    StalledLoops.recently(loops)
        .ifPresent(text ->
            found.add(
                Problem.quiet(
                    ProblemKind.LOOP_STALLED,
                    text,
                    "Give the member more CPU or memory if it happens" + " again.")));
    shadowRules
        .warnings()
        .forEach(text ->
            found.add(
                Problem.quiet(
                    ProblemKind.SHADOW_RULES,
                    "Shadow mode for rules: " + text,
                    "See `tocsin shadow rules`.")));
    if (teamsAreOpen.getAsBoolean()) {
      found.add(
          Problem.quiet(
              ProblemKind.TEAMS_OPEN,
              "Without authentication, anyone can silence any team's alerts",
              "Set up authentication in --web.config.file."));
    }
    return found;
  }
}
