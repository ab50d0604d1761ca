package tocsin.server.shadow.rules;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.rules.RuleSpec;
import tocsin.server.shadow.rules.Cause.Reason;
import tocsin.server.shadow.rules.ComparisonResult.Result;

/// Compares the definition and the health of a rule on both sides, which shows differences before
/// any alert fires.
final class Definitions {
  private Definitions() {}

  static List<ComparisonResult> compare(
      RulePair pair, Labelling local, Set<String> ignored, Instant now) {
    if (pair.ours().isEmpty()) {
      return List.of(
          finding(
              Result.MISSING,
              new Cause(
                  Reason.RULE_MISSING,
                  "Only "
                      + pair.theirs().getFirst().server().name()
                      + " has this rule. Add it to Tocsin's rule files."),
              now));
    }
    RulePair.Ours ours = pair.ours().get();
    if (pair.theirs().isEmpty()) {
      return ours.group().shadow()
          ? List.of(
              finding(
                  Result.EXTRA,
                  new Cause(
                      Reason.RULE_MISSING,
                      "No server%s has this rule, and its group is in shadow mode."
                          .formatted(
                              ours.source().isEmpty()
                                  ? ""
                                  : " with the external labels " + ours.source())),
                  now))
          : List.of();
    }
    var findings = new ArrayList<ComparisonResult>();
    for (RulePair.Theirs theirs : pair.theirs()) {
      Stream.of(
              expression(ours, theirs),
              failure(ours, theirs),
              timers(ours, theirs),
              interval(ours, theirs),
              limit(ours, theirs),
              labels(ours, theirs, local, ignored),
              annotations(ours, theirs))
          .flatMap(Optional::stream)
          .forEach(cause -> findings.add(finding(Result.DIFFERENT, cause, now)));
    }
    if (!pair.isComparable()) {
      findings.add(
          finding(
              Result.UNDECIDED,
              new Cause(Reason.NONE, "One side has not evaluated the rule yet."),
              now));
    }
    return findings;
  }

  private static ComparisonResult finding(Result result, Cause cause, Instant now) {
    return ComparisonResult.open(ComparisonResult.Subject.RULE, Labels.EMPTY, result, cause, now);
  }

  static Optional<Cause> expression(RulePair.Ours ours, RulePair.Theirs theirs) {
    return differing(
        Reason.DIFFERENT_EXPRESSION, "The expression is", ours.expression(), theirs.expression());
  }

  static Optional<Cause> failure(RulePair.Ours ours, RulePair.Theirs theirs) {
    if (!ours.rule().lastError().isEmpty()) {
      return Optional.of(
          new Cause(
              Reason.EVALUATION_FAILED, "The rule fails in Tocsin: " + ours.rule().lastError()));
    }
    return Optional.of(theirs.rule().error())
        .filter(error -> !error.isEmpty())
        .map(
            error -> new Cause(Reason.EVALUATION_FAILED, "The rule fails in the server: " + error));
  }

  static Optional<Cause> timers(RulePair.Ours ours, RulePair.Theirs theirs) {
    if (!(ours.rule().spec() instanceof RuleSpec.Alerting spec)) {
      return Optional.empty();
    }
    return differing(
            Reason.DIFFERENT_TIMER,
            "The rule's for is",
            DurationText.format(spec.holdFor()),
            DurationText.format(theirs.rule().holdFor()))
        .or(() ->
            differing(
                Reason.DIFFERENT_TIMER,
                "The rule's keep_firing_for is",
                DurationText.format(spec.keepFiringFor()),
                DurationText.format(theirs.rule().keepFiringFor())));
  }

  private static Optional<Cause> interval(RulePair.Ours ours, RulePair.Theirs theirs) {
    return differing(
            Reason.DIFFERENT_INTERVAL,
            "The group's interval is",
            DurationText.format(ours.group().interval()),
            DurationText.format(theirs.rule().group().interval()))
        .map(cause ->
            new Cause(
                cause.reason(),
                cause.detail()
                    + " A group without one takes evaluation.interval from"
                    + " tocsin.yml."));
  }

  private static Optional<Cause> limit(RulePair.Ours ours, RulePair.Theirs theirs) {
    return theirs
        .rule()
        .group()
        .limit()
        .flatMap(limit ->
            differing(
                Reason.DIFFERENT_LIMIT,
                "The group's limit is",
                limit(ours.group().spec().limit()),
                limit(limit)));
  }

  private static String limit(int limit) {
    return limit > 0 ? String.valueOf(limit) : "not set";
  }

  /// vmalert lists its external labels among those of each rule, but not `alertgroup`.
  private static Optional<Cause> labels(
      RulePair.Ours ours, RulePair.Theirs theirs, Labelling local, Set<String> ignored) {
    Labels other = theirs.rule().labels().without(ignored);
    Labels own =
        local
            .withExternal(ours.labels())
            .filter(
                name -> other.has(name) || (ours.labels().has(name) && !ours.source().has(name)))
            .filter(name -> !name.equals(LabelComparison.ALERT_GROUP) || other.has(name))
            .without(ignored);
    return differing(
        Reason.DIFFERENT_LABELS, "The rule's labels are", own.toString(), other.toString());
  }

  private static Optional<Cause> annotations(RulePair.Ours ours, RulePair.Theirs theirs) {
    if (!(ours.rule().spec() instanceof RuleSpec.Alerting spec)) {
      return Optional.empty();
    }
    Set<String> names = differingNames(Labels.of(spec.annotations()), theirs.rule().annotations());
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Cause(
                Reason.DIFFERENT_ANNOTATIONS,
                "These annotations differ: " + String.join(", ", names) + "."));
  }

  /// The names of the labels that have another value, or exist on one side only.
  static Set<String> differingNames(Labels one, Labels other) {
    var names = new TreeSet<>(one.toMap().keySet());
    names.addAll(other.toMap().keySet());
    names.removeIf(name -> one.get(name).equals(other.get(name)));
    return names;
  }

  private static Optional<Cause> differing(Reason reason, String what, String ours, String theirs) {
    return ours.equals(theirs)
        ? Optional.empty()
        : Optional.of(
            new Cause(
                reason, "%s %s in Tocsin, and %s in the server.".formatted(what, ours, theirs)));
  }
}
