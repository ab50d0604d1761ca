package tocsin.promql;

import tocsin.labels.Scope;
import tocsin.promql.source.SeriesSource;

/// A source that confines itself to a scope, such as a remote storage with tenants. The series of a
/// part need not have the scope's label.

public interface PartitionedSource extends SeriesSource {
  /// The series of a scope.
  SeriesSource partOf(Scope scope);

  /// Whether the series of a part have the scope's label all the same.
  default boolean hasScopeLabel() {
    return false;
  }
}
