package tocsin.rules.group;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.time.Slots;

/// A compiled group with its effective settings.
public final class RuleGroup {
  private final RuleGroupSpec spec;
  private final String key;
  private final List<Rule> rules;
  private final long rulesHash;
  private final int[][] dependencies;
  private final Duration interval;
  private final Duration queryOffset;
  private final Storage storage;
  private final boolean shadow;

  /// Where a group reads and writes. Equality shows whether a reload changed either.
  public record Storage(Expressions reads, SampleSink writes) {}

  public RuleGroup(
      RuleGroupSpec spec,
      List<Rule> rules,
      RuleSettings settings,
      Storage storage,
      boolean shadow) {
    this.spec = spec;
    this.key = spec.key();
    this.rules = List.copyOf(rules);
    this.rulesHash =
        spec.rules().stream()
            .mapToLong(rule -> hash(List.of(rule.identity(), rule.expression())))
            .sum();
    this.dependencies = RuleOrder.of(rules);
    this.interval = spec.interval().orElse(settings.interval());
    this.queryOffset = spec.queryOffset().orElse(settings.queryOffset());
    this.storage = storage;
    this.shadow = shadow;
    if (shadow) {
      rules.forEach(rule -> rule.state().withhold());
    }
  }

  /// A hash of parts of a definition, which is the same on all members.
  public static long hash(List<?> fields) {
    return Slots.hash(Labels.of("fields", fields.toString()));
  }

  public RuleGroupSpec spec() {
    return spec;
  }

  public String key() {
    return key;
  }

  public List<Rule> rules() {
    return rules;
  }

  public List<Rule> alertingRules() {
    return rules.stream().filter(Rule::isAlerting).toList();
  }

  public long rulesHash() {
    return rulesHash;
  }

  /// The indexes of the rules that must be evaluated before the one at `index`.
  public int[] waitsFor(int index) {
    return dependencies[index];
  }

  public Duration interval() {
    return interval;
  }

  /// How long an alert of a rule fires after it has left the result: `keep_firing_for`, rounded up
  /// to a multiple of the interval.
  public Duration keptFiringFor(RuleSpec rule) {
    long millis = rule instanceof RuleSpec.Alerting spec ? spec.keepFiringFor().toMillis() : 0;
    return interval.multipliedBy(Math.ceilDiv(millis, interval.toMillis()));
  }

  public Duration queryOffset() {
    return queryOffset;
  }

  /// The time of the samples that an evaluation reads and writes.
  public long sampleMillis(Instant slot) {
    return slot.minus(queryOffset).toEpochMilli();
  }

  public boolean readsPushedSamples() {
    return !rules.isEmpty() && rules.getFirst().readsPushedSamples();
  }

  /// The series that a rule reads although only it or later rules write them, so that it sees their
  /// results of the previous evaluation.
  public Set<SeriesName> readBeforeWritten(Rule reader) {
    int place = rules.indexOf(reader);
    Set<SeriesName> names =
        rules.subList(place, rules.size()).stream()
            .filter(rule -> RuleOrder.reads(reader.expression().selectors(), rule.spec()))
            .map(Rule::output)
            .collect(Collectors.toCollection(HashSet::new));
    rules.subList(0, place).forEach(rule -> names.remove(rule.output()));
    return names;
  }

  /// Whether one of its rules may read what another has written to a shared storage.
  public boolean readsSharedResults() {
    return isShared()
        && rules.stream()
            .filter(rule -> !rule.isAlerting())
            .anyMatch(writer ->
                rules.stream()
                    .anyMatch(reader ->
                        !reader.expression().language().readsLogs()
                            && RuleOrder.reads(reader.expression().selectors(), writer.spec())));
  }

  public SampleSink sink() {
    return storage.writes();
  }

  /// Whether its results go to a storage that all members read.
  public boolean isShared() {
    return storage.writes().isShared();
  }

  /// Whether it is evaluated without sending alerts.
  public boolean isShadow() {
    return shadow;
  }

  /// Recording rules that write to a member's own store run on every member.
  public boolean needsOwner(Rule rule) {
    return isShared() || rule.isAlerting();
  }

  /// Whether another group has the same rules on the same samples.
  public boolean isTwinOf(RuleGroup other) {
    return !key.equals(other.key)
        && rulesHash == other.rulesHash
        && spec.scope().equals(other.spec.scope())
        && spec.sourceTenants().equals(other.spec.sourceTenants())
        && queryOffset.equals(other.queryOffset)
        && shadow == other.shadow
        && storage.equals(other.storage);
  }

  /// Whether a reload would give this group again. Thread-safe.
  public boolean isSame(
      RuleGroupSpec other, RuleSettings settings, Storage otherStorage, boolean otherShadow) {
    return (spec.equals(other) || withoutLines(spec).equals(withoutLines(other)))
        && interval.equals(other.interval().orElse(settings.interval()))
        && queryOffset.equals(other.queryOffset().orElse(settings.queryOffset()))
        && shadow == otherShadow
        && storage.equals(otherStorage);
  }

  private static RuleGroupSpec withoutLines(RuleGroupSpec spec) {
    List<RuleSpec> bare = spec.rules().stream().map(rule -> rule.atLine(0)).toList();
    return new RuleGroupSpec(
        spec.file(),
        spec.name(),
        spec.interval(),
        spec.queryOffset(),
        spec.limit(),
        bare,
        spec.scope(),
        spec.extensions());
  }

  public void close() {
    rules.forEach(rule -> rule.expression().close());
  }
}
