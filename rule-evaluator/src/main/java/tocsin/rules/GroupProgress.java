package tocsin.rules;

import tocsin.replica.ReplicatedMap;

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
final class GroupProgress {
    private final ReplicatedMap<String, RuleGroupMark> marks;
    private final ReplicatedMap<String, GroupCheckpoints> checkpoints;
    private final Map<Long, Set<String>> byRulesHash = new HashMap<>();

    GroupProgress(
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
    void watch(BiConsumer<String, RuleGroupMark> listener) {
        marks.watch((group, _, after) -> after.ifPresent(mark -> listener.accept(group, mark)));
    }

    Optional<RuleGroupMark> of(String group) {
        return marks.get(group);
    }

    /// Returns [Instant#MIN] for a group that was never evaluated.
    Instant lastEvaluation(String group) {
        return of(group).map(RuleGroupMark::slot).orElse(Instant.MIN);
    }

    List<GroupCheckpoints.Checkpoint> checkpoints(String group) {
        return checkpoints.get(group).map(GroupCheckpoints::recent).orElse(List.of());
    }

    Optional<LateData> lateData(String group, Rule rule) {
        return checkpoints.get(group).map(value -> value.lateData().get(rule.idIn(group)));
    }

    boolean hasStreamingInput(String group) {
        return checkpoints.get(group).filter(GroupCheckpoints::streaming).isPresent();
    }

    Set<String> groupsWithRules(long rulesHash) {
        return byRulesHash.getOrDefault(rulesHash, Set.of());
    }

    /// Whether the last evaluation of a group included the rule.
    boolean knows(String group, Rule rule) {
        long id = rule.idIn(group);
        long formerId = rule.formerId();
        return of(group).stream()
                .flatMap(mark -> mark.rules().stream())
                .anyMatch(mark -> mark.id() == id || mark.id() == formerId);
    }

    void put(
            String group,
            RuleGroupMark mark,
            GroupCheckpoints.Checkpoint checkpoint,
            Map<Long, LateData> lateData,
            boolean streaming) {
        var recent = new ArrayList<>(List.of(checkpoint));
        checkpoints(group).stream()
                .filter(older -> older.evaluationTime().isBefore(checkpoint.evaluationTime()))
                .limit(GroupCheckpoints.MAX_CHECKPOINTS - 1)
                .forEach(recent::add);
        MapWrites.put(checkpoints, group, new GroupCheckpoints(recent, lateData, streaming));
        MapWrites.put(marks, group, mark);
    }
}
