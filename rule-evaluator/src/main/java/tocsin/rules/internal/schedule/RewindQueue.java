package tocsin.rules.internal.schedule;

import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleGroup;
import tocsin.rules.internal.group.RuleIndex;
import tocsin.rules.internal.group.SeriesName;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The rules whose past evaluations are out of date, each with the first time that is. Marking a
/// rule also marks those that read its results. Confined to the rules loop.
final class RewindQueue {
    private final Map<String, GroupScheduler> groups;
    private final Consumer<Instant> onMarked;
    private final Map<String, Instant> waiting = new LinkedHashMap<>();
    private RuleIndex index = new RuleIndex(List.of());
    private final Map<String, List<RuleIndex.Reader>> readersInOtherGroups = new HashMap<>();

    /// Marks of alerting rules that another member owns, in case it fails before it has acted on
    /// the same samples. They are kept for one to two calls of [#age].
    private Map<String, Instant> standby = new HashMap<>();

    private Map<String, Instant> olderStandby = new HashMap<>();
    private Instant oldest = Instant.MAX;

    /// @param groups a live view of the running groups
    RewindQueue(Map<String, GroupScheduler> groups, Consumer<Instant> onMarked) {
        this.groups = groups;
        this.onMarked = onMarked;
    }

    RuleIndex index() {
        return index;
    }

    void rulesLoaded() {
        index = new RuleIndex(groups.values().stream().map(GroupScheduler::group).toList());
        readersInOtherGroups.clear();
    }

    /// Marks the rules that have read, or written, the times of late samples.
    void late(Arrivals.Origin origin, Arrivals.Range range) {
        index.readers(origin.name()).stream()
                .filter(reader -> origin.concerns(reader.entry().rule()))
                .forEach(reader -> markReader(reader, range));
        index.writers(origin.name()).stream()
                .filter(writer -> origin.concerns(writer.rule()))
                .forEach(writer -> mark(writer, range.oldest(), range.newest()));
    }

    /// Marks the rules of other groups that ran before a group had written these results.
    void recorded(RuleGroup group, Instant slot) {
        var range = new Arrivals.Range(group.sampleMillis(slot), group.sampleMillis(slot));
        readersInOtherGroups
                .computeIfAbsent(
                        group.key(),
                        _ ->
                                group.rules().stream()
                                        .flatMap(rule -> index.readers(rule).stream())
                                        .filter(reader ->
                                                !reader.entry().group().key().equals(group.key()))
                                        .distinct()
                                        .toList())
                .forEach(reader -> markReader(reader, range));
    }

    private void markReader(RuleIndex.Reader reader, Arrivals.Range range) {
        mark(
                reader.entry(),
                range.oldest() + reader.read().offset(),
                range.newest() + reader.read().reach());
    }

    /// Marks a rule whose results between two sample times have changed.
    private void mark(RuleIndex.Entry entry, long fromMillis, long toMillis) {
        GroupScheduler scheduler = scheduler(entry);
        Duration offset = entry.group().queryOffset();
        Instant from = Instant.ofEpochMilli(fromMillis).plus(offset);
        if (!from.isAfter(scheduler.startedThrough())
                && !Instant.ofEpochMilli(toMillis)
                        .plus(offset)
                        .isBefore(scheduler.reach().horizon())) {
            mark(entry, from);
        }
    }

    void mark(String ruleKey, Instant from) {
        index.get(ruleKey).ifPresent(entry -> mark(entry, from));
    }

    /// Marks a rule if its evaluation at this time has started.
    void markIfStarted(String ruleKey, Instant slot) {
        index.get(ruleKey)
                .filter(entry -> !slot.isAfter(scheduler(entry).startedThrough()))
                .ifPresent(entry -> mark(entry, slot));
    }

    private void mark(RuleIndex.Entry start, Instant from) {
        var open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            RuleIndex.Entry entry = open.remove();
            String key = entry.rule().key();
            if (!scheduler(entry).evaluates(entry.rule())) {
                standby.merge(key, from, RewindQueue::earlier);
            } else if (from.isBefore(waiting.getOrDefault(key, Instant.MAX))) {
                waiting.put(key, from);
                oldest = earlier(oldest, from);
                SeriesName output = entry.rule().output();
                index.readers(entry.rule()).forEach(reader -> open.add(reader.entry()));
                index.writers(output).stream()
                        .filter(other -> other.group().equals(entry.group()))
                        .forEach(open::add);
            }
        }
        if (waiting.containsKey(start.rule().key())) {
            onMarked.accept(from);
        }
    }

    /// Marks the alerting rules of a group that this member has taken over.
    ///
    /// @param unfinished from where other members were rewinding
    void acquired(RuleGroup group, Instant unfinished) {
        for (Rule rule : group.alertingRules()) {
            Instant from =
                    Collections.min(
                            List.of(
                                    unfinished,
                                    standby.getOrDefault(rule.key(), Instant.MAX),
                                    olderStandby.getOrDefault(rule.key(), Instant.MAX)));
            if (from.isBefore(Instant.MAX)) {
                mark(rule.key(), from);
            }
        }
    }

    void age() {
        olderStandby = standby;
        standby = new HashMap<>();
    }

    boolean contains(String ruleKey) {
        return waiting.containsKey(ruleKey);
    }

    /// The oldest marked time, or [Instant#MAX].
    Instant oldest() {
        return oldest;
    }

    /// The groups that have marked rules.
    Stream<GroupScheduler> groups() {
        return waiting.keySet().stream()
                .flatMap(key -> index.get(key).stream())
                .map(this::scheduler)
                .distinct();
    }

    /// Removes all marks, and returns them by rule key.
    Map<String, Instant> take() {
        var taken = new LinkedHashMap<>(waiting);
        waiting.clear();
        oldest = Instant.MAX;
        return taken;
    }

    private GroupScheduler scheduler(RuleIndex.Entry entry) {
        return Objects.requireNonNull(groups.get(entry.group().key()));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
