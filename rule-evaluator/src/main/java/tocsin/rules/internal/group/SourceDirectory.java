package tocsin.rules.internal.group;

import tocsin.labels.Labels;
import tocsin.promql.internal.ExporterLabels;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// What rules need to know about sources. It changes without a reload. Thread-safe.
public final class SourceDirectory implements ExporterLabels.Lookup {
    private volatile Map<Labels, ExporterLabels> exporters = Map.of();
    private volatile Set<String> copiedGroups = Set.of();
    private volatile Function<Labels, Liveness> liveness = _ -> Liveness.ALIVE;

    /// Whether a source's server would still send the alerts of rules that read no series.
    public enum Liveness {
        ALIVE,
        /// Its samples are overdue, but this member may only have missed them.
        UNKNOWN,
        DEAD
    }

    @Override
    public ExporterLabels exporterLabels(Labels source) {
        return exporters.getOrDefault(source, ExporterLabels.NONE);
    }

    /// Takes the result of a search. One thread at a time.
    ///
    /// @param groups the keys of the groups that run for each source, as they were written
    public void use(Map<Labels, ExporterLabels> found, Set<String> groups) {
        var next = new HashMap<>(found);
        next.replaceAll(
                (source, now) -> now.equals(exporterLabels(source)) ? exporterLabels(source) : now);
        exporters = next;
        copiedGroups = groups;
    }

    /// Sets what judges sources. Until then, all are alive.
    public void judgeBy(Function<Labels, Liveness> judge) {
        liveness = judge;
    }

    Liveness liveness(Labels source) {
        return liveness.apply(source);
    }

    boolean isCopied(String writtenKey) {
        return copiedGroups.contains(writtenKey);
    }
}
