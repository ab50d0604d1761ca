package tocsin.server.shadow.rules;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.ShadowRules;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.promql.Selectors;

/// What the comparisons of one round share, including its allowance of queries to the servers.
final class Round {
  /// A diagnosis takes a few queries for each selector. A recording rule that has begun may add
  /// those of its own.
  static final int MAX_DIAGNOSES = 50;

  /// A query that fails may have waited for its timeout, so it counts as this many diagnoses.
  private static final int COST_OF_FAILURE = 10;

  static final Cause NOT_EXAMINED =
      new Cause(
          Cause.Reason.UNKNOWN,
          "The cause has not been examined, because there are many differences.");

  private final ShadowRules config;
  private final LocalRules local;
  private final Instant now;

  /// The metrics that rules record, each with the sources for which its rule is known to differ.
  private final Map<String, Set<Labels>> recorded;

  private final Map<List<Object>, SentTargets> targets = new HashMap<>();

  private int diagnoses;

  Round(ShadowRules config, LocalRules local, Instant now, Map<String, Set<Labels>> recorded) {
    this.config = config;
    this.local = local;
    this.now = now;
    this.recorded = recorded;
  }

  ShadowRules config() {
    return config;
  }

  LocalRules local() {
    return local;
  }

  Instant now() {
    return now;
  }

  /// Samples up to this time should have reached both sides.
  Instant settled() {
    return now.minus(config.tolerance());
  }

  /// A server's targets, as a rule's storage has them. Blocks the first time.
  SentTargets targets(RulePair.Ours rule, Server server) {
    RuleGroupSpec group = rule.group().spec();
    List<Object> key =
        List.of(
            server.name(), group.scope(), local.readsEmbeddedStore(group), rule.group().interval());
    return targets.computeIfAbsent(
        key,
        _ -> {
          try {
            return SentTargets.of(this, rule, server);
          } catch (IOException _) {
            // The comparison's own queries report the failure.
            queryFailed();
            return SentTargets.UNKNOWN;
          }
        });
  }

  /// Fails until a server's samples have arrived, which leaves the rule undecided.
  void requireSamples(RulePair.Ours rule, Server server) throws IOException {
    if (targets(rule, server).areAwaited()) {
      throw new IOException(
          "the samples of %s have not arrived yet, or only just. If this lasts, check its remote_write."
              .formatted(server.name()));
    }
  }

  /// Tocsin's labelling for a rule. Without `external_labels`, it has those of its only source.
  Labelling labelling(RulePair.Ours rule, Server server) {
    Labelling own = local.labelling();
    return own.external().isEmpty()
        ? new Labelling(targets(rule, server).constant(), own.alertRelabeling(), own.remoteWrites())
        : own;
  }

  boolean isRecorded(String metric) {
    return recorded.containsKey(metric);
  }

  /// Whether a rule that records a metric differs, in the series that another rule reads.
  boolean isRecordedDifferently(String metric, RulePair.Ours reader) {
    return recorded.getOrDefault(metric, Set.of()).stream()
        .anyMatch(source -> SourceGroups.mayHold(source, reader.source()));
  }

  /// A sentence to append that suggests `per_source` with a label; empty where it cannot be used.
  String perSourceAdvice(RulePair.Ours rule, String label) {
    if (!rule.source().isEmpty()) {
      return " Adding %s to the labels of evaluation.per_source avoids this.".formatted(label);
    }
    return PerSource.isEligible(rule.group().spec())
            && local.readsEmbeddedStore(rule.group().spec())
        ? " With evaluation.per_source and the label %s, the rule needs no change.".formatted(label)
        : "";
  }

  /// Whether an expression reads the results of rules, which the sides write at different times.
  boolean readsRecorded(RulePair.Ours rule) {
    return Selectors.of(local.parse(rule.expression())).stream()
        .flatMap(List::stream)
        .filter(matcher -> matcher.name().equals(Labels.METRIC_NAME))
        .anyMatch(matcher -> recorded.keySet().stream().anyMatch(matcher::matches));
  }

  LabelComparison labels(RulePair rule) {
    return new LabelComparison(rule, local.labelling(), config.ignoredLabels());
  }

  /// The server from whose samples one of our results comes, going by its external labels.
  RulePair.Theirs serverOf(RulePair rule, Labels result) {
    return rule.theirs().stream()
        .filter(theirs -> mayComeFrom(theirs.server(), result))
        .findFirst()
        .orElse(rule.theirs().getFirst());
  }

  static boolean mayComeFrom(Server server, Labels result) {
    Labels external = server.labelling().external();
    return external
        .filter(name -> result.has(name) && !result.get(name).equals(external.get(name)))
        .isEmpty();
  }

  /// Labels without those that remote write adds, and without the ignored ones.
  Labels asInServer(Server server, Labels labels) {
    Labels external = server.labelling().external();
    return labels
        .without(config.ignoredLabels())
        .filter(name -> !labels.get(name).equals(external.get(name)));
  }

  void queryFailed() {
    diagnoses += COST_OF_FAILURE;
  }

  boolean hasDiagnosesLeft() {
    return diagnoses < MAX_DIAGNOSES;
  }

  /// Why the same expression gives another result. Check [#hasDiagnosesLeft] first.
  ///
  /// @param result the labels that the result has from its input
  Cause diagnose(RulePair.Ours ours, RulePair.Theirs theirs, Labels result, Instant at) {
    diagnoses++;
    try {
      return new InputDiagnosis(this, ours, theirs.server(), result, at).cause();
    } catch (IOException e) {
      queryFailed();
      return new Cause(Cause.Reason.UNKNOWN, "Its input could not be compared: " + e.getMessage());
    }
  }
}
