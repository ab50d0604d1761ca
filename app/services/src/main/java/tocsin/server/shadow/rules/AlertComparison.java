package tocsin.server.shadow.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupView;
import tocsin.server.shadow.rules.AlertPair.State;
import tocsin.server.shadow.rules.Cause.Reason;
import tocsin.server.shadow.rules.ComparisonResult.Result;
import tocsin.server.shadow.rules.ComparisonResult.Subject;

/// Follows the alerts of one rule on both sides, from round to round.
///
/// The sides evaluate at different offsets within the interval, so they may disagree about an alert
/// for a grace period. A longer disagreement is a difference: the alert is missing or extra, or
/// late if Tocsin has it pending or catches up. An alert that ends within the grace period is a
/// difference if it fired on one side only.
final class AlertComparison {
  private final FindingLog log;
  private final Map<Labels, Episode> episodes = new HashMap<>();

  /// For alerts that have other labels here: the server's labels by ours.
  private final Map<Labels, Labels> aliases = new HashMap<>();

  /// What is known of an alert while either side has it.
  private static final class Episode {
    final Instant began;
    boolean firedHere;
    boolean firedThere;
    @Nullable AlertPair last;
    Instant lastSeen;
    @Nullable Instant disagreesSince;
    Instant nextDiagnosis = Instant.MIN;

    Episode(Instant began) {
      this.began = began;
      this.lastSeen = began;
    }
  }

  AlertComparison(FindingLog log) {
    this.log = log;
    for (ComparisonResult finding : log.current(Subject.ALERT)) {
      var episode = new Episode(finding.since());
      episode.disagreesSince = finding.result() == Result.MATCHING ? null : finding.since();
      episodes.put(finding.labels(), episode);
    }
  }

  /// @param inheritLimit alerts that the server has had since before this time continue its timers
  void compare(RulePair rule, List<AlertPair> pairs, Instant inheritLimit, Round round) {
    var seen = new HashSet<Labels>();
    var step = new Step(rule, round, rule.interval().plus(round.config().tolerance()));
    for (AlertPair pair : pairs) {
      Labels key = key(pair);
      if (seen.add(key)) {
        boolean inherits = !pair.timers(rule.ours().orElseThrow(), inheritLimit).isEmpty();
        step.observe(key, pair, inherits);
      }
    }
    episodes
        .entrySet()
        .removeIf(entry ->
            !seen.contains(entry.getKey()) && step.conclude(entry.getKey(), entry.getValue()));
    aliases.values().removeIf(key -> !episodes.containsKey(key));
  }

  /// Ends all findings, because there is nothing to compare with any more.
  void stop(Instant now) {
    log.replace(Subject.ALERT, List.of(), now);
    episodes.clear();
    aliases.clear();
  }

  private Labels key(AlertPair pair) {
    Labels key = pair.labels();
    if (pair.theirs().isEmpty()) {
      return aliases.getOrDefault(key, key);
    }
    if (!pair.ours().isEmpty()) {
      Labels own = pair.ours().getFirst().notified();
      if (!own.equals(key) && aliases.put(own, key) == null) {
        episodes.remove(own);
        log.current(Subject.ALERT, own).ifPresent(log::drop);
      }
    }
    return key;
  }

  /// One round for this rule.
  private final class Step {
    private final RulePair rule;
    private final RulePair.Ours ours;
    private final Round round;
    private final Duration grace;
    private final Instant now;
    private int diagnosed;

    Step(RulePair rule, Round round, Duration grace) {
      this.rule = rule;
      this.ours = rule.ours().orElseThrow();
      this.round = round;
      this.grace = grace;
      this.now = round.now();
    }

    void observe(Labels key, AlertPair pair, boolean inherits) {
      Episode episode = episodes.computeIfAbsent(key, _ -> new Episode(now));
      episode.last = pair;
      episode.lastSeen = now;
      episode.firedHere |= pair.ourState() == State.FIRING;
      boolean awaitsSamples = awaitsSamples(pair);
      episode.firedThere |= pair.theirState() == State.FIRING && !awaitsSamples;
      Optional<ComparisonResult> known = log.current(Subject.ALERT, key);
      if (pair.ourState() == pair.theirState()) {
        agree(key, pair, episode, known);
        return;
      }
      // An inherited timer applies at the next evaluation.
      Instant since =
          inherits || awaitsSamples || episode.disagreesSince == null
              ? now
              : episode.disagreesSince;
      episode.disagreesSince = since;
      if (now.isAfter(since.plus(grace))) {
        differ(key, pair, episode, since, known);
      } else if (known.isEmpty()) {
        log.put(
            ComparisonResult.open(
                Subject.ALERT, key, Result.UNDECIDED, Cause.NONE.after(states(pair)), now),
            now);
      }
    }

    private boolean awaitsSamples(AlertPair pair) {
      Optional<RulePair.Theirs> theirs = pair.theirs().flatMap(AlertPair.Side::from);
      return pair.ours().isEmpty()
          && theirs.isPresent()
          && round.targets(ours, theirs.get().server()).areAwaited();
    }

    private void agree(
        Labels key, AlertPair pair, Episode episode, Optional<ComparisonResult> known) {
      episode.disagreesSince = null;
      episode.nextDiagnosis = Instant.MIN;
      Server server = pair.theirs().flatMap(AlertPair.Side::from).orElseThrow().server();
      Labels own =
          round
              .labelling(ours, server)
              .notified(pair.ours().getFirst().labels())
              .without(round.config().ignoredLabels());
      Labels theirs = pair.theirs().orElseThrow().notified();
      if (own.isEmpty() || theirs.isEmpty()) {
        var cause =
            new Cause(
                Reason.ALERT_RELABELING,
                "The alert_relabel_configs of "
                    + (own.isEmpty() ? "Tocsin" : "the server")
                    + " drop it.");
        log.put(
            ComparisonResult.open(
                Subject.ALERT, key, own.isEmpty() ? Result.MISSING : Result.EXTRA, cause, now),
            now);
        return;
      }
      known
          .filter(finding -> finding.result() == Result.MISSING || finding.result() == Result.LATE)
          .ifPresent(finding -> log.end(finding.as(Result.LATE, caughtUp(finding)), now));
      log.put(
          own.equals(theirs)
              ? ComparisonResult.open(Subject.ALERT, key, Result.MATCHING, Cause.NONE, now)
              : ComparisonResult.open(
                  Subject.ALERT,
                  key,
                  Result.DIFFERENT,
                  round.labels(rule).explain(own, theirs),
                  now),
          now);
    }

    private Cause caughtUp(ComparisonResult finding) {
      return finding
          .cause()
          .after(
              "Tocsin caught up after " + Cause.text(Duration.between(finding.since(), now)) + ".");
    }

    private void differ(
        Labels key,
        AlertPair pair,
        Episode episode,
        Instant since,
        Optional<ComparisonResult> known) {
      Result result =
          pair.ourState().compareTo(pair.theirState()) > 0
              ? Result.EXTRA
              : pair.ourState() == State.PENDING ? Result.LATE : Result.MISSING;
      Optional<Cause> before =
          known.filter(finding -> finding.result() == result).map(ComparisonResult::cause);
      Cause cause = before.orElse(Round.NOT_EXAMINED);
      if ((before.isEmpty() || !now.isBefore(episode.nextDiagnosis))
          && diagnosed < FindingLog.MAX_LISTED) {
        Optional<Cause> found = diagnose(pair, now);
        if (found.isPresent()) {
          // Each diagnosis queries the server, so an old difference is examined rarely.
          episode.nextDiagnosis = now.plus(Duration.between(since, now));
          boolean vague =
              found.get().reason() == Reason.TIMING || found.get().reason() == Reason.UNKNOWN;
          cause =
              vague && !cause.equals(Round.NOT_EXAMINED) ? cause : found.get().after(states(pair));
        }
      }
      diagnosed++;
      log.put(ComparisonResult.open(Subject.ALERT, key, result, cause, since), now);
    }

    /// Handles an alert that neither side has now, and returns whether it is done with.
    boolean conclude(Labels key, Episode episode) {
      ComparisonResult known = log.current(Subject.ALERT, key).orElse(null);
      AlertPair last = episode.last;
      if (known == null) {
        return true;
      }
      if (known.result().isDifference() || last == null) {
        log.end(known, now);
      } else if (episode.firedHere != episode.firedThere) {
        Instant since = Objects.requireNonNullElse(episode.disagreesSince, episode.began);
        if (!now.isAfter(since.plus(grace))) {
          return false;
        }
        Optional<Cause> cause = diagnose(last, episode.lastSeen);
        String observed =
            "It fired briefly, and only in " + (episode.firedHere ? "Tocsin." : "the server.");
        log.end(
            known.as(
                episode.firedHere ? Result.EXTRA : Result.MISSING,
                cause.orElse(Round.NOT_EXAMINED).after(observed)),
            now);
      } else if (episode.firedHere) {
        log.end(known.as(Result.MATCHING, Cause.NONE), now);
      } else {
        log.drop(known);
      }
      return true;
    }

    /// Empty if the round has used up its queries.
    private Optional<Cause> diagnose(AlertPair pair, Instant at) {
      AlertPair.Side side = pair.theirs().orElseGet(() -> pair.ours().getFirst());
      RulePair.Theirs theirs = side.from().orElseGet(() -> round.serverOf(rule, side.labels()));
      Optional<Cause> plain =
          Definitions.expression(ours, theirs)
              .or(() -> Definitions.failure(ours, theirs))
              .or(() -> lateSamples(pair));
      if (plain.isPresent() || !round.hasDiagnosesLeft()) {
        return plain;
      }
      Labels core = round.labels(rule).core(side.labels());
      Optional<Cause> timers = Definitions.timers(ours, theirs);
      if (pair.theirs().isEmpty() || pair.ours().isEmpty()) {
        Cause cause = round.diagnose(ours, theirs, core, at);
        return Optional.of(cause.reason() == Reason.TIMING ? timers.orElse(cause) : cause);
      }
      // Both have it, so what matters is why one side began later.
      Instant own = pair.ours().getFirst().activeAt();
      String began =
          "Its condition began %s %s in Tocsin."
              .formatted(
                  Cause.text(Duration.between(own, side.activeAt())),
                  own.isAfter(side.activeAt()) ? "later" : "earlier");
      return timers.or(() ->
          Optional.of(
              round
                  .diagnose(ours, theirs, core, Collections.min(List.of(own, side.activeAt())))
                  .after(began)));
    }

    private Optional<Cause> lateSamples(AlertPair pair) {
      return ours.rule().lateAlerts().stream()
          .filter(late -> late.effect() == RuleGroupView.LateAlert.Effect.HELD)
          .filter(late -> pair.ours().stream().anyMatch(own -> own.labels().equals(late.labels())))
          .findFirst()
          .map(_ ->
              new Cause(
                  Reason.LAG,
                  "Tocsin holds the alert because samples that it depends on are" + " overdue."));
    }
  }

  private static String states(AlertPair pair) {
    return "It was %s in Tocsin, and %s in the server."
        .formatted(
            pair.ourState().name().toLowerCase(Locale.ROOT),
            pair.theirState().name().toLowerCase(Locale.ROOT));
  }
}
