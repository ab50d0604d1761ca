package tocsin.promql;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.source.SeriesSource;

/// The series of a source that are in a scope. A query reads only through its source, so this also
/// confines subqueries and the series that `info()` selects by itself.
///
/// It does not pass on [#names] and [#values], which cover all series.

public final class ScopedSource implements SeriesSource {
  private final SeriesSource all;
  private final Matcher matcher;

  private ScopedSource(SeriesSource all, Scope scope) {
    this.all = all;
    this.matcher = scope.matcher();
  }

  /// The part of a source that is in a scope.
  public static SeriesSource of(SeriesSource all, Scope scope) {
    return all instanceof PartitionedSource partitioned
        ? partitioned.partOf(scope)
        : new ScopedSource(all, scope);
  }

  /// The same for a scope that may be absent.
  public static SeriesSource of(SeriesSource all, Optional<Scope> scope) {
    return scope.isPresent() ? of(all, scope.get()) : all;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return all.prepare(
        matchers.contains(matcher)
            ? matchers
            : Stream.concat(matchers.stream(), Stream.of(matcher)).toList());
  }

  @Override
  public long oldestUnwatched() {
    return all.oldestUnwatched();
  }

  @Override
  public OptionalLong revision() {
    return all.revision();
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return all.oldestChange(revision, fromExclusive);
  }
}
