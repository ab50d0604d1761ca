package tocsin.rules.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.promql.SourceSeries;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.group.SourceDirectory.Silence;
import tocsin.rules.group.SourceGroups;

/// Finds the alerts of a rule that stay open because their source is silent. The fold ends them, as
/// PromQL demands, but their receivers go on getting them as firing, and escalations go on.
///
/// An alert stays open if it left the result after the source's last sample, and one of its
/// selectors has series for it in silent sources and nowhere else. An alert that a living source
/// also feeds resolves as usual: otherwise that source's next incident would not page. An alert
/// that says that all is well never stays open.
///
/// It stays so until the source's alarm ends, and then for as long as it is pending again. Nothing
/// is read while no source is silent.
public final class SilentInputs {
  public static final SilentInputs NONE =
      new SilentInputs(List.of(), Labels.EMPTY, List.of(), List.of(), _ -> false);

  /// A series that ended this long before its source was no input any more.
  private static final long LAST_SCRAPES = Duration.ofMinutes(5).toMillis();

  /// The time of a last sample may have been rounded down.
  private static final long PRECISION = 1_000;

  private final List<Silence> silences;
  private final Labels ownSource;
  private final List<RuleIndex.Source> selectors;
  private final List<OpenAlert> open;
  private final Predicate<Labels> isAllClear;

  /// An alert that is open at its receivers.
  ///
  /// @param result the labels of its last result, which follow a change of external labels
  /// @param left the sample time at which it left the result, or will if it is missing now
  /// @param isKept whether it is already open without firing and without a hold
  record OpenAlert(Labels labels, Labels result, Instant start, long left, boolean isKept) {
    /// The labels that it would get if it began now.
    Labels current() {
      var current = labels.toBuilder();
      result.forEachLabel(current::set);
      return current.build();
    }
  }

  private SilentInputs(
      List<Silence> silences,
      Labels ownSource,
      List<RuleIndex.Source> selectors,
      List<OpenAlert> open,
      Predicate<Labels> isAllClear) {
    this.silences = silences;
    this.ownSource = ownSource;
    this.selectors = selectors;
    this.open = open;
    this.isAllClear = isAllClear;
  }

  /// Call it on the rules loop.
  ///
  /// @param open see [StoredAlerts#openSince]
  public static SilentInputs of(
      Rule rule, List<RuleIndex.Source> selectors, Map<Labels, Long> open, StoredAlerts stored) {
    if (open.isEmpty() || selectors.isEmpty()) {
      return NONE;
    }
    List<Silence> silences = rule.origin().silences();
    if (silences.isEmpty()
        || !(rule.expression() instanceof PushedExpression pushed)
        || !pushed.tolerance().isPositive()) {
      return NONE;
    }
    Labels own = rule.origin().source();
    return new SilentInputs(
        silences.stream().filter(each -> SourceGroups.mayHold(each.source(), own)).toList(),
        own,
        selectors,
        stored.sent(rule, open),
        rule.origin()::isAllClear);
  }

  /// The alerts that stay open after an evaluation, unless they fire anyway. Blocks.
  ///
  /// @throws EvaluationException if the storage fails
  public Set<Labels> keptOpen(RuleSpec.Alerting rule, List<AlertResult> results, long at)
      throws EvaluationException {
    if (silences.isEmpty()) {
      return Set.of();
    }
    var present = new HashSet<Labels>();
    results.forEach(result -> present.add(result.labels()));
    var kept = new HashSet<Labels>();
    var undecided = new ArrayList<OpenAlert>();
    for (OpenAlert alert : open) {
      boolean isPresent = present.contains(alert.labels());
      if (alert.isKept() && silences.stream().anyMatch(each -> goesOn(alert, isPresent, each))) {
        kept.add(alert.labels());
      } else if (!isPresent) {
        undecided.add(alert);
      }
    }
    var ignored = new HashSet<>(rule.labels().keySet());
    ignored.add(Labels.ALERT_NAME);
    for (Silence silence : silences) {
      if (!silence.isOver() && silence.lastSample().isPresent()) {
        for (RuleIndex.Source selector : selectors) {
          undecided.removeIf(alert -> kept.contains(alert.labels()));
          kept.addAll(fedOnlyBy(silence, selector, undecided, ignored, at));
        }
      }
    }
    kept.removeIf(isAllClear);
    return kept;
  }

  /// Needs no samples, which retention may have deleted. A silence whose time is unknown is one
  /// that this member has yet to judge.
  private boolean goesOn(OpenAlert alert, boolean isPresent, Silence silence) {
    if (isPresent || (silence.lastSample().isEmpty() && !silence.isOver())) {
      return SourceGroups.mayHold(silence.source(), alert.current());
    }
    return !silence.isOver() && belongs(alert.current(), silence);
  }

  /// All that the copy of a rule for one source reads is that source's, whatever its labels.
  private boolean belongs(Labels labels, Silence silence) {
    return SourceSeries.hasLabels(labels, silence.source())
        || SourceSeries.hasLabels(ownSource, silence.source());
  }

  private List<Labels> fedOnlyBy(
      Silence silence,
      RuleIndex.Source selector,
      List<OpenAlert> alerts,
      Set<String> ignored,
      long at)
      throws EvaluationException {
    long last = silence.lastSample().orElseThrow().toEpochMilli();
    // What begins to fire once the last samples have left the window reports their absence.
    long readUntil = last + selector.read().reach();
    List<OpenAlert> candidates =
        alerts.stream()
            .filter(alert -> alert.left() > last && alert.start().toEpochMilli() < readUntil)
            .toList();
    if (candidates.isEmpty()) {
      return List.of();
    }
    List<Sample> series =
        selector.expression().lastOf(selector.read().matchers(), last - LAST_SCRAPES, at).stream()
            .filter(each -> !StaleMarker.is(each.value()))
            .toList();
    var lost = new Inputs();
    var living = new Inputs();
    series.forEach(each -> (isLost(each) ? lost : living).add(each.labels()));
    var found = new ArrayList<Labels>();
    for (OpenAlert alert : candidates) {
      Labels shared = alert.result().without(ignored);
      // After `label_replace` or a join on other labels, no series agrees with the alert.
      boolean isFed =
          lost.agreeWith(shared) || (!lost.isEmpty() && belongs(alert.current(), silence));
      if (isFed && !living.agreeWith(shared)) {
        found.add(alert.labels());
      }
    }
    return found;
  }

  private boolean isLost(Sample newest) {
    for (Silence silence : silences) {
      if (!silence.isOver()
          && silence.lastSample().isPresent()
          && belongs(newest.labels(), silence)
          && newest.timestampMillis() < silence.lastSample().get().toEpochMilli() + PRECISION) {
        return true;
      }
    }
    return false;
  }

  /// Some series of one selector.
  private static final class Inputs {
    private final List<Labels> series = new ArrayList<>();

    /// By an alert's label names, then by those that a series shares, the values of those.
    private final Map<Set<String>, Map<Set<String>, Set<Labels>>> byNames = new HashMap<>();

    void add(Labels labels) {
      series.add(labels);
    }

    boolean isEmpty() {
      return series.isEmpty();
    }

    /// Whether a series agrees with an alert on all labels that both have.
    boolean agreeWith(Labels alert) {
      return byNames.computeIfAbsent(alert.toMap().keySet(), this::project).entrySet().stream()
          .anyMatch(each -> each.getValue().contains(alert.retain(each.getKey())));
    }

    private Map<Set<String>, Set<Labels>> project(Set<String> names) {
      var index = new HashMap<Set<String>, Set<Labels>>();
      for (Labels each : series) {
        Labels shared = each.retain(names);
        index.computeIfAbsent(shared.toMap().keySet(), _ -> new HashSet<>()).add(shared);
      }
      return index;
    }
  }
}
