package tocsin.rules.replay;

import java.util.List;
import tocsin.labels.Matcher;
import tocsin.promql.source.SeriesSource;

/// A source in which each selection costs a request, and holds the samples of its whole range.
public interface RemoteSource extends SeriesSource {
  /// Whether it has only one tenant's series, which lack the label of the scope.
  default boolean isTenant() {
    return false;
  }

  /// Marks a source as remote, and says whether it is one tenant's.
  static RemoteSource of(SeriesSource source, boolean tenant) {
    return new RemoteSource() {
      @Override
      public boolean isTenant() {
        return tenant;
      }

      @Override
      public Selector prepare(List<Matcher> matchers) {
        return source.prepare(matchers);
      }
    };
  }
}
