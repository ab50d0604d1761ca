package tocsin.rules.evaluation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.EvaluationException;
import tocsin.rules.SampleSink;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.MemoryBackoff;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.group.SeriesName;
import tocsin.rules.state.AlertBatch;
import tocsin.rules.state.LateSamples;

/// Repeats past evaluations of some rules of a group, and corrects what they stored. It is created
/// and finished on the rules loop, and takes its steps elsewhere, one at a time.
public final class GroupRewind {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRewind.class);

  private final RuleGroup group;
  private final RuleContext context;
  private final List<RuleRewind> rules;

  /// The number of rules in the group that write each name.
  private final Map<SeriesName, Long> writers;

  private final Set<String> logged = new HashSet<>();
  private Optional<Instant> previous = Optional.empty();

  /// @param firsts the rules in the group's order, each with its first evaluation time
  public GroupRewind(
      RuleGroup group,
      SequencedMap<RuleIndex.Entry, Instant> firsts,
      RuleContext context,
      LateSamples late) {
    this.group = group;
    this.context = context;
    this.rules =
        firsts.entrySet().stream()
            .filter(first -> !isPaused(first.getKey().rule()))
            .map(first -> new RuleRewind(first.getKey(), first.getValue(), context, late))
            .toList();
    this.writers =
        group.rules().stream().collect(Collectors.groupingBy(Rule::output, Collectors.counting()));
  }

  /// A rewind ends with the rule's last evaluation, and changes no alert if that fails again.
  private static boolean isPaused(Rule rule) {
    return rule.state().backoff().filter(MemoryBackoff::isRepeated).isPresent();
  }

  /// Call it on the loop before a step that may be the last.
  public void nearEnd(Instant slot) {
    rules.forEach(rule -> rule.nearEnd(slot));
  }

  /// Evaluates the rules in their order, each on the corrected results of those before. Blocks.
  public void step(Instant slot) {
    var results = new HashMap<SeriesName, List<List<Sample>>>();
    int evaluated = 0;
    for (RuleRewind rule : rules) {
      if (!rule.runsAt(slot)) {
        continue;
      }
      evaluated++;
      try {
        SeriesName name = rule.rule().output();
        List<Sample> samples = rule.step(slot);
        List<List<Sample>> ofName = results.computeIfAbsent(name, _ -> new ArrayList<>());
        ofName.add(samples);
        // Only when all its writers have run is it known which series of a name have ended.
        correct(
            rule,
            slot,
            samples,
            ofName.size() == writers.getOrDefault(name, 0L) ? results.remove(name) : null);
      } catch (EvaluationException | RuntimeException e) {
        failed(rule.rule(), e);
      }
    }
    previous = Optional.of(slot);
    context.metrics().rewound(group.key(), evaluated);
  }

  /// Replaces the samples that differ from the stored ones. The series of alerts are replaced even
  /// if they are equal here, because a peer may have others from a partition.
  ///
  /// @param all everything that the group writes under the rule's name, if that is known
  private void correct(
      RuleRewind rule, Instant slot, List<Sample> samples, @Nullable List<List<Sample>> all)
      throws EvaluationException {
    if (group.isShared()) {
      return;
    }
    long at = group.sampleMillis(slot);
    long before = group.sampleMillis(previous.orElse(slot.minus(group.interval())));
    var stored = new HashMap<Labels, Sample>();
    for (List<Matcher> selector : rule.rule().output().selectors()) {
      for (Sample last : rule.expression().lastOf(selector, before - 1, at)) {
        // Samples at other times are another group's.
        if (last.timestampMillis() == at
            || (last.timestampMillis() == before && !StaleMarker.is(last.value()))) {
          stored.put(last.labels(), last);
        }
      }
    }
    var corrections = new ArrayList<>(samples);
    if (all != null) {
      var ended = new HashSet<>(stored.keySet());
      all.forEach(written -> written.forEach(sample -> ended.remove(sample.labels())));
      corrections.addAll(StaleMarkers.of(ended, at));
    }
    if (!rule.rule().isAlerting()) {
      corrections.removeIf(sample -> isSame(sample, stored.get(sample.labels())));
    }
    List<SampleSink.Refused> refused =
        corrections.isEmpty() ? List.of() : group.sink().replace(corrections);
    if (!refused.isEmpty()) {
      throw new EvaluationException(
          "the store refused corrected results: " + refused.getFirst().message());
    }
  }

  private static boolean isSame(Sample sample, @Nullable Sample stored) {
    return stored != null
        && stored.timestampMillis() == sample.timestampMillis()
        && Double.doubleToRawLongBits(stored.value()) == Double.doubleToRawLongBits(sample.value())
        && Objects.equals(stored.histogram(), sample.histogram());
  }

  /// Makes the rules continue from the rewind, which has reached their last evaluation.
  ///
  /// @param toSend receives the alerts that their receivers have missed
  public void finish(List<AlertBatch> toSend) {
    for (RuleRewind rule : rules) {
      try {
        rule.finish(toSend);
      } catch (EvaluationException e) {
        failed(rule.rule(), e);
      }
    }
  }

  private void failed(Rule rule, Exception cause) {
    context.metrics().rewindFailed();
    if (logged.add(rule.key())) {
      LOG.atWarn()
          .addKeyValue("group", group.key())
          .addKeyValue("rule", rule.spec().name())
          .addKeyValue("err", cause instanceof EvaluationException ? cause.getMessage() : cause)
          .log("Evaluating rule for late samples failed; its earlier results remain");
    }
  }

  /// Releases its memory.
  public void close() {
    rules.forEach(RuleRewind::close);
  }
}
