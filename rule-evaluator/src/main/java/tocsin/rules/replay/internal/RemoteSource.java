package tocsin.rules.replay.internal;

import tocsin.labels.Matcher;
import tocsin.promql.source.SeriesSource;

import java.util.List;

/// A source in which each selection costs a request, and holds the samples of its whole range.
public interface RemoteSource extends SeriesSource {
    /// Marks a source as remote.
    static RemoteSource of(SeriesSource source) {
        return new RemoteSource() {
            @Override
            public Selector prepare(List<Matcher> matchers) {
                return source.prepare(matchers);
            }
        };
    }
}
