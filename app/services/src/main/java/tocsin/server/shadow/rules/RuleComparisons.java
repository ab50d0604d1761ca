package tocsin.server.shadow.rules;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.config.settings.ShadowRules;
import tocsin.labels.Labels;
import tocsin.server.shadow.rules.ComparisonResult.Result;
import tocsin.server.shadow.rules.ComparisonResult.Subject;

/// The running comparisons of all rules, on the member that publishes them. One thread at a time.
final class RuleComparisons {
  /// The rules whose series one round compares. They take turns.
  static final int MAX_QUERIED_RULES = 50;

  /// The rounds between two checks of an alerting rule's input: usually, and if some is missing.
  private static final int INPUT_ROUNDS = 40;

  private static final int RECHECK_ROUNDS = 4;

  private final Map<String, Tracked> rules = new HashMap<>();
  private final QueryOffsets offsets = new QueryOffsets();
  private int rounds;

  private static final class Tracked {
    final Instant since;
    final FindingLog log;
    final AlertComparison alerts;
    int matchingSeries;
    Instant seriesDue = Instant.MIN;
    Optional<ComparisonResult> aboutSeries;

    Tracked(Optional<ComparisonEntry.Rule> published, Instant now) {
      since = published.map(ComparisonEntry.Rule::since).orElse(now);
      log = new FindingLog(published.map(ComparisonEntry.Rule::findings).orElse(List.of()));
      alerts = new AlertComparison(log);
      aboutSeries =
          aboutRule(
              Result.UNDECIDED, Cause.NONE.after("Its series have not been compared yet."), now);
    }
  }

  /// Compares the rules. Blocks while it queries both sides.
  ///
  /// @param published where a comparison continues from if this member has none yet
  Map<String, ComparisonEntry.Rule> next(
      List<RulePair> pairs,
      Map<String, ComparisonEntry.Rule> published,
      ShadowRules config,
      LocalRules local,
      Instant now) {
    rules.keySet().retainAll(pairs.stream().map(RulePair::key).collect(Collectors.toSet()));
    for (RulePair pair : pairs) {
      Optional<ComparisonEntry.Rule> before = Optional.ofNullable(published.get(pair.key()));
      if (before.filter(entry -> !continues(entry, pair)).isPresent()) {
        rules.put(pair.key(), new Tracked(Optional.empty(), now));
      } else {
        rules.computeIfAbsent(pair.key(), _ -> new Tracked(before, now));
      }
    }
    var round = new Round(config, local, now, recorded(pairs));
    offsets.measure(pairs, round);
    // Alerts and series take turns at the allowance of diagnoses.
    if (rounds++ % 2 == 0) {
      compareSeries(pairs, round);
      compareAlerts(pairs, round);
    } else {
      compareAlerts(pairs, round);
      compareSeries(pairs, round);
    }
    var entries = new LinkedHashMap<String, ComparisonEntry.Rule>();
    pairs.forEach(pair -> entries.put(pair.key(), entry(pair, round)));
    return entries;
  }

  /// Alerts that the server has had since before this time continue its timers. In shadow mode
  /// those are the ones whose start Tocsin cannot have seen, so that real delays are reported.
  ///
  /// @param since when the comparison of the rule began
  static Instant inheritLimit(RulePair pair, Instant since) {
    return pair.mode() == ComparisonEntry.Mode.SHADOW ? since : Instant.MAX;
  }

  /// A comparison restarts when Tocsin loads a rule that only a server had.
  static boolean continues(ComparisonEntry.Rule published, RulePair pair) {
    return published.mode() != ComparisonEntry.Mode.ABSENT || pair.ours().isEmpty();
  }

  private Tracked tracked(RulePair pair) {
    return Objects.requireNonNull(rules.get(pair.key()));
  }

  private Map<String, Set<Labels>> recorded(List<RulePair> pairs) {
    var recorded = new HashMap<String, Set<Labels>>();
    recorded.put("ALERTS", new HashSet<>());
    recorded.put("ALERTS_FOR_STATE", new HashSet<>());
    for (RulePair pair : pairs) {
      if (pair.name().alerting()) {
        continue;
      }
      Set<Labels> differing = recorded.computeIfAbsent(pair.name().rule(), _ -> new HashSet<>());
      if (!tracked(pair).log.current(Subject.SERIES).isEmpty()) {
        differing.add(pair.ours().map(RulePair.Ours::source).orElse(Labels.EMPTY));
      }
    }
    return recorded;
  }

  private void compareAlerts(List<RulePair> pairs, Round round) {
    for (RulePair pair : pairs) {
      Tracked rule = tracked(pair);
      if (pair.name().alerting() && pair.isComparable()) {
        List<AlertPair> alerts =
            AlertPair.of(pair, round.local().labelling(), round.config().ignoredLabels());
        rule.alerts.compare(pair, alerts, inheritLimit(pair, rule.since), round);
      }
    }
  }

  /// Compares the results of recording rules and the input of alerting rules.
  private void compareSeries(List<RulePair> pairs, Round round) {
    List<RulePair> due =
        pairs.stream()
            .filter(pair -> pair.isComparable() && !round.settled().isBefore(tracked(pair).since))
            .filter(pair -> !tracked(pair).seriesDue.isAfter(round.now()))
            .sorted(Comparator.comparing(pair -> tracked(pair).seriesDue))
            .limit(MAX_QUERIED_RULES)
            .toList();
    for (RulePair pair : due) {
      if (!round.hasDiagnosesLeft()) {
        return;
      }
      Tracked rule = tracked(pair);
      Duration pause = pair.interval();
      try {
        if (pair.name().alerting()) {
          rule.aboutSeries = whileQuiet(pair, round);
        } else {
          SeriesComparison.Outcome outcome = SeriesComparison.of(pair, round);
          rule.matchingSeries = outcome.matching();
          rule.log.replace(Subject.SERIES, outcome.differences(), round.now());
          boolean isEmpty = outcome.matching() == 0 && outcome.differences().isEmpty();
          rule.aboutSeries = isEmpty ? brokenJoin(pair, round) : Optional.empty();
        }
        if (rule.aboutSeries.isEmpty() && rule.log.current(Subject.SERIES).isEmpty()) {
          rule.aboutSeries = lostInput(pair, round);
        }
        if (pair.name().alerting()) {
          pause =
              round
                  .config()
                  .interval()
                  .multipliedBy(rule.aboutSeries.isPresent() ? RECHECK_ROUNDS : INPUT_ROUNDS);
        }
      } catch (IOException e) {
        round.queryFailed();
        rule.aboutSeries =
            aboutRule(
                Result.UNDECIDED,
                new Cause(
                    Cause.Reason.UNKNOWN, "Its series could not be compared: " + e.getMessage()),
                round.now());
      }
      rule.seriesDue = round.now().plus(pause);
    }
  }

  /// What would keep an alerting rule from firing in Tocsin when it fires in a server.
  private static Optional<ComparisonResult> whileQuiet(RulePair pair, Round round)
      throws IOException {
    for (RulePair.Theirs theirs : pair.theirs()) {
      Optional<Cause> cause =
          new InputDiagnosis(
                  round, pair.ours().orElseThrow(), theirs.server(), Labels.EMPTY, round.settled())
              .missingInput();
      if (cause.isPresent()) {
        return aboutRule(
            Result.DIFFERENT, cause.get().after("The rule lacks input in Tocsin."), round.now());
      }
      Optional<ComparisonResult> unfiltered = new QuietComparison(round, pair, theirs).find();
      if (unfiltered.isPresent()) {
        return unfiltered;
      }
    }
    return Optional.empty();
  }

  private static Optional<ComparisonResult> lostInput(RulePair pair, Round round)
      throws IOException {
    for (RulePair.Theirs theirs : pair.theirs()) {
      Optional<ComparisonResult> lost =
          new RelabelingCheck(round, pair.ours().orElseThrow(), theirs).input();
      if (lost.isPresent()) {
        return lost;
      }
    }
    return Optional.empty();
  }

  /// A recording rule that has no result on either side may have one later in the server alone.
  private static Optional<ComparisonResult> brokenJoin(RulePair pair, Round round)
      throws IOException {
    for (RulePair.Theirs theirs : pair.theirs()) {
      Optional<Cause> cause =
          new BrokenJoins(round, pair.ours().orElseThrow(), theirs.server(), round.settled())
              .find();
      if (cause.isPresent()) {
        return aboutRule(Result.DIFFERENT, cause.get(), round.now());
      }
    }
    return Optional.empty();
  }

  private static Optional<ComparisonResult> aboutRule(Result result, Cause cause, Instant now) {
    return Optional.of(ComparisonResult.open(Subject.RULE, Labels.EMPTY, result, cause, now));
  }

  private ComparisonEntry.Rule entry(RulePair pair, Round round) {
    Tracked rule = tracked(pair);
    Instant now = round.now();
    var ofRule =
        new ArrayList<>(
            Definitions.compare(
                pair, round.local().labelling(), round.config().ignoredLabels(), now));
    if (pair.ours().isEmpty() || pair.theirs().isEmpty()) {
      rule.alerts.stop(now);
      rule.log.replace(Subject.SERIES, List.of(), now);
      rule.matchingSeries = 0;
    } else if (pair.isComparable()) {
      rule.aboutSeries.ifPresent(ofRule::add);
      for (RulePair.Theirs theirs : pair.theirs()) {
        offsets.compare(pair.ours().get(), theirs, round).ifPresent(ofRule::add);
        new RelabelingCheck(round, pair.ours().get(), theirs).alert().ifPresent(ofRule::add);
      }
    }
    rule.log.replace(Subject.RULE, ofRule, now);
    var unlisted = new EnumMap<Result, Integer>(Result.class);
    List<ComparisonResult> listed = rule.log.listed(unlisted, now);
    if (rule.matchingSeries > 0) {
      unlisted.merge(Result.MATCHING, rule.matchingSeries, Integer::sum);
    }
    return new ComparisonEntry.Rule(
        now, pair.name(), pair.position(), pair.mode(), rule.since, listed, unlisted);
  }
}
