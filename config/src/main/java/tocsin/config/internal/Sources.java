package tocsin.config.internal;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.internal.group.SourceGroups;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds the sources of `evaluation.per_source`, and copies groups for them.
///
/// A source is known while the store has a sample of it from the last day that no rule wrote. So
/// nothing has to be stored, and members that have the same samples agree. Not thread-safe.
public final class Sources {
    private static final Logger LOG = LoggerFactory.getLogger(Sources.class);
    private static final long SILENCE = Duration.ofDays(1).toMillis();

    private final SeriesSource store;

    /// The time of a sample of each source. It is looked up again when it is a day old.
    private Map<List<Object>, Map<Labels, Long>> seen = Map.of();

    private volatile List<Labels> overLimit = List.of();

    /// Knows no source until the first call.
    public Sources(SeriesSource store) {
        this.store = store;
    }

    /// One that knows the same sources, and goes on separately.
    public Sources copy() {
        var copy = new Sources(store);
        copy.seen = seen;
        copy.overLimit = overLimit;
        return copy;
    }

    /// The sources that `max_sources` left out in the last call, in order. Any thread may ask.
    public List<Labels> overLimit() {
        return overLimit;
    }

    /// Replaces each group that an entry selects with its copies. Blocks.
    public List<RuleGroupSpec> expand(
            List<RuleGroupSpec> groups, List<PerSource> entries, Instant now) {
        if (entries.isEmpty()) {
            seen = Map.of();
            overLimit = List.of();
            return groups;
        }
        var written = new HashSet<>(Set.of("ALERTS", "ALERTS_FOR_STATE"));
        groups.stream()
                .flatMap(group -> group.rules().stream())
                .filter(RuleSpec.Recording.class::isInstance)
                .forEach(rule -> written.add(rule.name()));
        var next = new HashMap<List<Object>, Map<Labels, Long>>();
        var expanded = new ArrayList<RuleGroupSpec>();
        var leftOut = new TreeSet<Labels>();
        for (RuleGroupSpec group : groups) {
            PerSource entry = PerSource.of(entries, group).orElse(null);
            if (entry == null) {
                expanded.add(group);
                continue;
            }
            next.computeIfAbsent(
                            List.of(entry.labels(), entry.expected(), entry.maxSources()),
                            key ->
                                    update(
                                            entry,
                                            seen.getOrDefault(key, Map.of()),
                                            written,
                                            now.toEpochMilli(),
                                            leftOut))
                    .keySet()
                    .forEach(source -> expanded.add(SourceGroups.copy(group, source)));
        }
        seen = next;
        if (!leftOut.isEmpty() && leftOut.size() != overLimit.size()) {
            LOG.atWarn()
                    .addKeyValue("sources", leftOut.size())
                    .addKeyValue("example", leftOut.first())
                    .log("Rules are not evaluated for some sources; raise max_sources");
        }
        overLimit = List.copyOf(leftOut);
        return expanded;
    }

    private Map<Labels, Long> update(
            PerSource entry,
            Map<Labels, Long> before,
            Set<String> written,
            long now,
            Set<Labels> leftOut) {
        var known = new TreeMap<>(before);
        known.values().removeIf(time -> time <= now - SILENCE);
        entry.expected().forEach(source -> known.put(source, now));
        Map<Labels, Found> found;
        try {
            found = find(entry.labels(), known.keySet(), written, now);
        } catch (SourceException e) {
            LOG.atWarn()
                    .addKeyValue("err", e.getMessage())
                    .log("Looking for sources failed; the known ones stay");
            before.forEach(known::putIfAbsent);
            leftOut.addAll(overLimit);
            return known;
        }
        // At the limit, running sources keep their place, and stray values have the fewest series.
        found.values().stream()
                .sorted(
                        Comparator.comparing((Found each) -> !before.containsKey(each.source()))
                                .thenComparingInt(each -> -each.series())
                                .thenComparing(Found::source))
                .limit(entry.maxSources() - known.size())
                .forEach(each -> known.put(each.source(), each.newest()));
        found.keySet().stream().filter(source -> !known.containsKey(source)).forEach(leftOut::add);
        return known;
    }

    private record Found(Labels source, int series, long newest) {
        Found with(Found other) {
            return new Found(source, series + other.series, Math.max(newest, other.newest));
        }
    }

    private Map<Labels, Found> find(
            List<String> labels, Set<Labels> known, Set<String> written, long now)
            throws SourceException {
        var matchers = new ArrayList<Matcher>();
        labels.forEach(label -> matchers.add(Matcher.promql(MatchType.NOT_EQUAL, label, "")));
        if (labels.size() == 1) {
            Set<String> values = store.values(labels.getFirst(), now - SILENCE, now).orElse(null);
            if (values != null) {
                List<String> unknown =
                        values.stream()
                                .filter(value ->
                                        !value.isEmpty()
                                                && !known.contains(
                                                        Labels.of(labels.getFirst(), value)))
                                .toList();
                if (unknown.isEmpty()) {
                    return Map.of();
                }
                matchers.set(0, new Scope(labels.getFirst(), unknown).matcher());
            }
        }
        var found = new HashMap<Labels, Found>();
        var last = new SampleBuffer();
        try (SeriesSource.Selector selector = store.prepare(matchers)) {
            for (SeriesSource.Series series : selector.select(now - SILENCE, now).series()) {
                Labels source = series.labels().retain(labels);
                if (!known.contains(source)
                        && !written.contains(series.labels().get(Labels.METRIC_NAME))) {
                    last.clear();
                    series.last(now - SILENCE, now, last);
                    if (last.size() > 0) {
                        found.merge(source, new Found(source, 1, last.timestamp(0)), Found::with);
                    }
                }
            }
        }
        return found;
    }
}
