package tocsin.rules.ownership;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.MemberStatus.LoadedGroup;

/// Summarises group definitions so that members can compare them.
public final class GroupDefinitions {
  private GroupDefinitions() {}

  /// Describes a group together with the groups that record its inputs: a member that cannot record
  /// them correctly cannot evaluate the group either.
  public static LoadedGroup describe(RuleGroup group, List<RuleGroup> inputs) {
    // The mode is part of the definition, so that the first member on which a group goes live
    // takes it over, and members that disagree are reported.
    long definition = definitionHash(group.spec()) + (group.isShadow() ? 1 : 0);
    long rules = group.rules().size();
    long reach = reachMillis(group);
    for (RuleGroup input : inputs) {
      if (!input.isShared()) {
        definition += input.rulesHash();
        rules += input.rules().size();
        reach = Math.max(reach, reachMillis(input));
      }
    }
    return new LoadedGroup(
        group.key(), shortKey(group.spec()), group.rulesHash(), definition, rules, reach, 0);
  }

  /// The key without the directory. A team's group keeps it, because the directory may be all that
  /// distinguishes it from another team's.
  public static String shortKey(RuleGroupSpec spec) {
    return spec.scope().isPresent()
        ? spec.key()
        : spec.key().substring(spec.file().lastIndexOf('/') + 1);
  }

  private static long definitionHash(RuleGroupSpec spec) {
    var fields =
        new ArrayList<Object>(
            List.of(shortKey(spec), spec.interval(), spec.queryOffset(), spec.limit()));
    for (RuleSpec rule : spec.rules()) {
      fields.addAll(List.of(rule.identity(), rule.expression()));
      if (rule instanceof RuleSpec.Alerting alert) {
        fields.addAll(
            List.of(alert.holdFor(), alert.keepFiringFor(), new TreeMap<>(alert.annotations())));
      }
    }
    return RuleGroup.hash(fields);
  }

  /// Includes one interval, because a new owner may have to run the previous evaluation.
  private static long reachMillis(RuleGroup group) {
    return group.rules().stream()
        .flatMap(rule -> rule.expression().embeddedStoreReach().stream())
        .mapToLong(reach -> reach.plus(group.queryOffset()).plus(group.interval()).toMillis())
        .max()
        .orElse(LoadedGroup.READS_NOTHING);
  }

  /// Pairs local groups with a peer's, one to one, even if they were renamed or are in another
  /// directory.
  ///
  /// @return the peer's groups by local key
  static Map<String, LoadedGroup> match(Collection<LoadedGroup> local, List<LoadedGroup> peer) {
    List<Function<LoadedGroup, Object>> criteria =
        List.of(
            LoadedGroup::key,
            LoadedGroup::definitionHash,
            LoadedGroup::rulesHash,
            LoadedGroup::shortKey);
    var matches = new HashMap<String, LoadedGroup>();
    var unmatched = new HashSet<>(peer);
    for (Function<LoadedGroup, Object> criterion : criteria) {
      Map<Object, List<LoadedGroup>> theirs =
          unmatched.stream().collect(Collectors.groupingBy(criterion));
      Map<Object, List<LoadedGroup>> ours =
          local.stream()
              .filter(group -> !matches.containsKey(group.key()))
              .collect(Collectors.groupingBy(criterion));
      ours.forEach((value, groups) -> {
        List<LoadedGroup> others = theirs.getOrDefault(value, List.of());
        if (groups.size() == 1 && others.size() == 1) {
          matches.put(groups.getFirst().key(), others.getFirst());
          unmatched.remove(others.getFirst());
        }
      });
    }
    return matches;
  }

  /// Chooses the current definition among those that members have loaded. The latest change wins,
  /// unless more members have a definition with more rules: one member that reverts to an old file
  /// must not disable alerts.
  public static long current(List<LoadedGroup> loaded) {
    Map<Long, Long> counts =
        loaded.stream()
            .collect(Collectors.groupingBy(LoadedGroup::definitionHash, Collectors.counting()));
    Comparator<LoadedGroup> byMembers =
        Comparator.comparingLong(group -> counts.getOrDefault(group.definitionHash(), 0L));
    Comparator<LoadedGroup> order =
        Comparator.comparingLong(LoadedGroup::changedAt)
            .thenComparingLong(LoadedGroup::ruleCount)
            .thenComparing(byMembers)
            .thenComparingLong(LoadedGroup::definitionHash);
    LoadedGroup latest = Collections.max(loaded, order);
    return loaded.stream()
        .filter(
            group -> group.ruleCount() > latest.ruleCount() && byMembers.compare(group, latest) > 0)
        .max(order)
        .orElse(latest)
        .definitionHash();
  }
}
