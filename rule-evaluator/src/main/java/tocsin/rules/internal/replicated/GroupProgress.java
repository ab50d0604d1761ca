package tocsin.rules.internal.replicated;

import tocsin.replica.ReplicatedMap;
import tocsin.rules.LateData;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.internal.group.Rule;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// The replicated progress of every group: evaluation results and checkpoints. Confined to the
public final class GroupProgress {
    private final ReplicatedMap<String, RuleGroupMark> marks;
    private final ReplicatedMap<String, GroupCheckpoints> checkpoints;
    private final Map<Long, Set<String>> byRulesHash = new HashMap<>();

    public GroupProgress(
            ReplicatedMap<String, RuleGroupMark> marks,
            ReplicatedMap<String, GroupCheckpoints> checkpoints) {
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
        marks.watch((group, _, after) -> after.ifPresent(mark -> listener.accept(group, mark)));
    }

    public Optional<RuleGroupMark> of(String group) {
        return marks.get(group);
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

    /// Since when a group has had these rules, as far as its checkpoints show: [Instant#MIN] if
    /// they all agree, and [Instant#MAX] if it has not run with them.
    public Instant evaluatedSince(String group, long rulesHash) {
        List<GroupCheckpoints.Checkpoint> same =
                checkpoints(group).stream()
                        .takeWhile(checkpoint -> checkpoint.rulesHash() == rulesHash)
                        .toList();
        if (same.size() == GroupCheckpoints.MAX_CHECKPOINTS) {
            return Instant.MIN;
        }
        return same.isEmpty() ? Instant.MAX : same.getLast().evaluationTime();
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
        MapWrites.put(marks, group, mark);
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
    }
}
