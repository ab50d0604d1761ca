package tocsin.server.replay;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;

/// What a change is compared with.
///
/// @param renamed the new name of each receiver of which only the name has changed, by its old one
/// @param unevaluated what has changed too, and is no part of the replay
public record Baseline(Change before, Map<String, String> renamed, List<String> unevaluated) {
  private static final Duration MIN_OVERTIME = Duration.ofHours(2);

  /// A baseline from which a change differs only in its `Change`.
  public Baseline(Change before) {
    this(before, Map.of(), List.of());
  }

  /// Replays a configuration, after the one to compare it with, if there is one.
  ///
  /// @throws InterruptedException if `progress` cancels it
  public static ReplayReport report(
      Input input, Optional<Baseline> baseline, Change after, ReplayRun.Progress progress)
      throws InterruptedException {
    if (baseline.isPresent()) {
      return baseline.get().report(input, after, progress);
    }
    ReplayReport.Run run = ReplayRun.run(input, after, progress);
    return new ReplayReport(input.from(), input.to(), input.night(), run, Optional.empty());
  }

  private ReplayReport report(Input input, Change after, ReplayRun.Progress progress)
      throws InterruptedException {
    // The start decides when an alert that fires throughout is repeated, so both sides share it.
    Duration warmUp = Comparators.max(before.warmUp(), after.warmUp());
    Duration overtime =
        Comparators.min(
            Comparators.max(Duration.between(input.from(), input.to()), MIN_OVERTIME),
            ReplayRun.MAX_OVERTIME);
    ReplayRun.Outcome old =
        ReplayRun.run(
            input,
            before,
            new ReplayRun.Side(warmUp, overtime, renamed, true),
            done -> progress.at(done / 2));
    ReplayRun.Outcome changed =
        ReplayRun.run(
            input,
            after,
            new ReplayRun.Side(warmUp, overtime, Map.of(), false),
            done -> progress.at((1 + done) / 2));
    var rules = new RuleChanges(before.groups(), after.groups());
    var missing = new LinkedHashSet<>(unevaluated);
    missing.addAll(unevaluatedRules(rules, old, changed));
    if (old.isCut() || changed.isCut()) {
      missing.add("the later pages, of which there are too many");
    }
    return new ReplayReport(
        input.from(),
        input.to(),
        input.night(),
        changed.run(),
        Optional.of(old.run()),
        new ReplayReport.Edits(rules.fixedLabels(), rules.renamed(), List.copyOf(missing)));
  }

  /// A new rule without samples would not have fired, and loses nothing. It gets only a warning.
  private static List<String> unevaluatedRules(
      RuleChanges rules, ReplayRun.Outcome old, ReplayRun.Outcome changed) {
    Set<String> edited = rules.edited();
    var missing = new ArrayList<String>();
    Set<String> names = rules.affected(false);
    // Other routes need the alerts of unchanged rules too.
    names.addAll(Maps.filterValues(old.doubts(), ReplayRun.Doubt.NOT_REPRODUCED::equals).keySet());
    for (String name : names) {
      Stream.of(
              Optional.ofNullable(changed.doubts().get(name)),
              Optional.ofNullable(old.doubts().get(name)))
          .flatMap(Optional::stream)
          .filter(doubt -> doubt != ReplayRun.Doubt.NO_SAMPLES || edited.contains(name))
          .findFirst()
          .ifPresent(doubt -> missing.add("the rule " + name + ", " + doubt.clause()));
    }
    return missing;
  }
}
