package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import tocsin.duration.Instants;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.LateData;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.group.Rule;

/// The replicated progress of every group: evaluation results and checkpoints. Confined to the
public final class GroupProgress {
  /// The start of a version is moved up to this age, so that its entry does not expire. No rewind
  /// goes back that far.
  private static final Duration VERSION_RENEWAL = Duration.ofDays(1);

  private final ReplicatedMap<String, RuleGroupMark> marks;
  private final ReplicatedMap<String, GroupCheckpoints> checkpoints;
  private final ReplicatedMap<String, RulesVersion> versions;
  private final InstantSource clock;
  private final Map<Long, Set<String>> byRulesHash = new HashMap<>();

  public GroupProgress(
      ReplicatedMap<String, RuleGroupMark> marks,
      ReplicatedMap<String, GroupCheckpoints> checkpoints,
      ReplicatedMap<String, RulesVersion> versions,
      InstantSource clock) {
    this.clock = clock;
    this.versions = versions;
    this.marks = marks;
    this.checkpoints = checkpoints;
    checkpoints.forEach(this::index);
    checkpoints.watch((group, before, after) -> {
      before.ifPresent(value -> unindex(group, value));
      after.ifPresent(value -> index(group, value));
    });
  }

  private void index(String group, GroupCheckpoints value) {
    byRulesHash.computeIfAbsent(value.newest().rulesHash(), _ -> new TreeSet<>()).add(group);
  }

  private void unindex(String group, GroupCheckpoints value) {
    byRulesHash.computeIfPresent(
        value.newest().rulesHash(),
        (_, groups) -> {
          groups.remove(group);
          return groups.isEmpty() ? null : groups;
        });
  }

  /// Calls the listener when any member completes an evaluation.
  public void watch(BiConsumer<String, RuleGroupMark> listener) {
    marks.watch(
        (group, _, after) -> after.ifPresent(mark -> listener.accept(group, withRealTime(mark))));
  }

  public Optional<RuleGroupMark> of(String group) {
    return marks.get(group).map(this::withRealTime);
  }

  /// A mark from a clock that was ahead wins every merge until its time. Later marks are therefore
  /// stored under that time, and their newest tick has the real one.
  private RuleGroupMark toStore(String group, RuleGroupMark mark) {
    return marks
        .get(group)
        .filter(stored -> stored.slot().isAfter(mark.slot()))
        .filter(
            stored -> isDisplaced(stored) || Instants.isFromFuture(stored.slot(), clock.instant()))
        .map(stored -> at(stored.slot(), mark))
        .orElse(mark);
  }

  private RuleGroupMark withRealTime(RuleGroupMark stored) {
    return isDisplaced(stored) ? at(stored.ticks().getFirst().slot(), stored) : stored;
  }

  /// Once the stored time has come, it counts. If the clock was behind instead, its return would
  /// otherwise look like downtime.
  private boolean isDisplaced(RuleGroupMark stored) {
    return stored.slot().isAfter(clock.instant())
        && !stored.ticks().isEmpty()
        && stored.ticks().getFirst().slot().isBefore(stored.slot());
  }

  private static RuleGroupMark at(Instant slot, RuleGroupMark mark) {
    return new RuleGroupMark(slot, mark.took(), mark.rules(), mark.ticks());
  }

  /// Returns [Instant#MIN] for a group that was never evaluated.
  public Instant lastEvaluation(String group) {
    return of(group).map(RuleGroupMark::slot).orElse(Instant.MIN);
  }

  public List<GroupCheckpoints.Checkpoint> checkpoints(String group) {
    return checkpoints.get(group).map(GroupCheckpoints::recent).orElse(List.of());
  }

  public Optional<LateData> lateData(String group, Rule rule) {
    return checkpoints.get(group).map(value -> value.lateData().get(rule.idIn(group)));
  }

  /// Since when a group is known to have had these rules, or [Instant#MAX] if its last evaluation
  /// had others. An owner of an earlier release leaves only its checkpoints.
  public Instant evaluatedSince(String group, long rulesHash) {
    List<GroupCheckpoints.Checkpoint> all = checkpoints(group);
    List<GroupCheckpoints.Checkpoint> same =
        all.stream().takeWhile(checkpoint -> checkpoint.rulesHash() == rulesHash).toList();
    if (same.isEmpty()) {
      return Instant.MAX;
    }
    Instant oldest = same.getLast().evaluationTime();
    return versions
        .get(group)
        .filter(version -> same.size() == all.size() && version.rulesHash() == rulesHash)
        .map(RulesVersion::since)
        .filter(oldest::isAfter)
        .orElse(oldest);
  }

  private void updateVersion(String group, GroupCheckpoints.Checkpoint newest) {
    Instant since = evaluatedSince(group, newest.rulesHash());
    Instant renewed = newest.evaluationTime().minus(VERSION_RENEWAL);
    var version =
        new RulesVersion(
            newest.rulesHash(), since.isBefore(renewed.minus(VERSION_RENEWAL)) ? renewed : since);
    if (!versions.get(group).equals(Optional.of(version))) {
      MapWrites.put(versions, group, version);
    }
  }

  public Set<String> groupsWithRules(long rulesHash) {
    return byRulesHash.getOrDefault(rulesHash, Set.of());
  }

  /// Whether the last evaluation of a group included the rule.
  public boolean knows(String group, Rule rule) {
    long id = rule.idIn(group);
    long formerId = rule.formerId();
    return of(group).stream()
        .flatMap(mark -> mark.rules().stream())
        .anyMatch(mark -> mark.id() == id || mark.id() == formerId);
  }

  /// Publishes a completed evaluation.
  public void put(
      String group,
      RuleGroupMark mark,
      GroupCheckpoints.Checkpoint checkpoint,
      Map<Long, LateData> lateData,
      boolean streaming) {
    put(group, checkpoint, lateData, streaming);
    MapWrites.put(marks, group, toStore(group, mark));
  }

  /// Adds a checkpoint, in place of any for the same or a later time.
  public void put(
      String group,
      GroupCheckpoints.Checkpoint checkpoint,
      Map<Long, LateData> lateData,
      boolean streaming) {
    var recent = new ArrayList<>(List.of(checkpoint));
    checkpoints(group).stream()
        .filter(older -> older.evaluationTime().isBefore(checkpoint.evaluationTime()))
        .limit(GroupCheckpoints.MAX_CHECKPOINTS - 1)
        .forEach(recent::add);
    MapWrites.put(checkpoints, group, new GroupCheckpoints(recent, lateData, streaming));
    if (streaming) {
      updateVersion(group, checkpoint);
    }
  }
}
