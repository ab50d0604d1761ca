package tocsin.rules.replicated;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.time.RuleTiming;

/// The alerts that another member has just changed, although this one evaluates their rule. After a
/// partition, the other side's state replaces this one's, and arrives before the samples and
/// results that start the rewind. Until then, it is no evidence of an end. Confined to the rules
/// loop.
public final class RivalChanges {
  private static final RuleTiming.Rewinding TIMING = RuleTiming.DEFAULT.rewinding();

  private final String self;
  private final InstantSource clock;
  private final ReplicatedMap<RuleAlertKey, RuleAlert> states;
  private final ReplicatedMap<RuleAlertKey, AlertTimeline> timelines;

  /// Each alert's last change, oldest first.
  private final SequencedMap<RuleAlertKey, Change> changed = new LinkedHashMap<>();

  private Predicate<String> evaluates = _ -> false;

  /// @param starts when the alert became active, according to the versions that were replaced
  private record Change(Instant at, Set<Instant> starts) {}

  public RivalChanges(
      String self,
      InstantSource clock,
      ReplicatedMap<RuleAlertKey, RuleAlert> states,
      ReplicatedMap<RuleAlertKey, AlertTimeline> timelines,
      ReplicatedMap<LedgerSchema.Key, LedgerEntry> ledger) {
    this.self = self;
    this.clock = clock;
    this.states = states;
    this.timelines = timelines;
    watch(states, key -> key, RuleAlert::state, RivalChanges::startOf);
    watch(timelines, key -> key, AlertTimeline::episodes, RivalChanges::startsOf);
    watch(ledger, LedgerSchema.Key::alert, LedgerEntry::status, _ -> Stream.empty());
  }

  private static Stream<Instant> startOf(RuleAlert alert) {
    return alert.state().map(AlertState::activeAt).stream();
  }

  private static Stream<Instant> startsOf(AlertTimeline timeline) {
    return timeline.episodes().stream().map(AlertTimeline.Episode::activeAt);
  }

  /// Sets the test of whether this member evaluates the rule with a key.
  public void follow(Predicate<String> evaluates) {
    this.evaluates = evaluates;
  }

  private <K, V> void watch(
      ReplicatedMap<K, V> map,
      Function<K, RuleAlertKey> alertOf,
      Function<V, Object> meaning,
      Function<V, Stream<Instant>> startsOf) {
    map.watch((key, before, after) -> {
      RuleAlertKey alert = alertOf.apply(key);
      if (map.versioned(key).filter(now -> !now.stamp().member().equals(self)).isPresent()
          && evaluates.test(alert.rule())
          && !before.map(meaning).equals(after.map(meaning))) {
        Set<Instant> starts =
            contains(alert) ? Objects.requireNonNull(changed.get(alert)).starts() : new HashSet<>();
        before.stream().flatMap(startsOf).forEach(starts::add);
        changed.putLast(alert, new Change(clock.instant(), starts));
      }
    });
  }

  public boolean contains(RuleAlertKey alert) {
    forgetOld();
    return changed.containsKey(alert);
  }

  /// Passes on, once, each start that the other side never saw, with the key of its rule. No result
  /// of that side contradicts it, so nothing else would make a rewind go back that far.
  public void drainLostStarts(BiConsumer<String, Instant> each) {
    forgetOld();
    Instant horizon = clock.instant().minus(TIMING.reach());
    changed.forEach((alert, change) -> {
      Set<Instant> lost = change.starts();
      states.get(alert).stream().flatMap(RivalChanges::startOf).forEach(lost::remove);
      timelines.get(alert).stream().flatMap(RivalChanges::startsOf).forEach(lost::remove);
      lost.stream()
          .filter(horizon::isBefore)
          .min(Comparator.naturalOrder())
          .ifPresent(start -> each.accept(alert.rule(), start));
      lost.clear();
    });
  }

  private void forgetOld() {
    Instant oldest = clock.instant().minus(TIMING.repairTime());
    while (!changed.isEmpty() && changed.firstEntry().getValue().at().isBefore(oldest)) {
      changed.pollFirstEntry();
    }
  }
}
