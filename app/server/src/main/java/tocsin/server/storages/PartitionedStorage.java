package tocsin.server.storages;

import java.util.List;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.PartitionedSource;
import tocsin.promql.source.SeriesSource;

/// A storage that is read by remote read, with a source for each scope.
///
/// @param whole what is read without a scope
/// @param hasScopeLabel false for a multi-tenant storage
public record PartitionedStorage(
    SeriesSource whole, Function<Scope, SeriesSource> parts, boolean hasScopeLabel)
    implements PartitionedSource {
  @Override
  public Selector prepare(List<Matcher> matchers) {
    return whole.prepare(matchers);
  }

  @Override
  public SeriesSource partOf(Scope scope) {
    return parts.apply(scope);
  }
}
