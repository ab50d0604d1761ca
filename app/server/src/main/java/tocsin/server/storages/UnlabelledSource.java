package tocsin.server.storages;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.internal.ScopedSource;
import tocsin.promql.source.Patience;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

import java.util.Comparator;
import java.util.List;

/// One team's series in the embedded store, without the label of its scope. They can then be joined
/// with the team's series in a multi-tenant storage.

public final class UnlabelledSource implements SeriesSource {
    private final SeriesSource team;
    private final List<String> label;

    private UnlabelledSource(SeriesSource team, String label) {
        this.team = team;
        this.label = List.of(label);
    }

    /// The series of a scope. Those of several teams keep the label that distinguishes them.
    public static SeriesSource of(SeriesSource all, Scope scope) {
        SeriesSource own = ScopedSource.of(all, scope);
        return scope.onlyValue().isPresent() ? new UnlabelledSource(own, scope.label()) : own;
    }

    @Override
    public Selector prepare(List<Matcher> matchers) {
        Selector labelled = team.prepare(matchers);
        return new Selector() {
            @Override
            public Selection select(long fromExclusive, long toInclusive, Patience patience)
                    throws SourceException {
                Selection found = labelled.select(fromExclusive, toInclusive, patience);
                return new Selection(
                        found.series().stream()
                                .<Series>map(
                                        each -> new Renamed(each.labels().without(label), each))
                                .sorted(Comparator.comparing(Series::labels))
                                .toList(),
                        found.warnings());
            }

            @Override
            public boolean isOutdated() {
                return labelled.isOutdated();
            }

            @Override
            public void close() {
                labelled.close();
            }
        };
    }

    private record Renamed(Labels labels, Series series) implements Series {
        @Override
        public void read(long fromExclusive, long toInclusive, SampleBuffer into)
                throws SourceException {
            series.read(fromExclusive, toInclusive, into);
        }
    }
}
