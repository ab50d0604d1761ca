package tocsin.rules.group;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.SourceSeries;
import tocsin.promql.eval.Engine;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.SampleSink.Sample;

/// The expressions of a storage, confined to a team. Two are equal if their storage and team are,
/// so that a reload leaves the team's unchanged groups running.

public final class ScopedExpressions implements Expressions, SourceDirectory.Holder {
  private final Expressions storage;
  private final Scope scope;
  private final Expressions confined;
  private final Optional<SourceSeries> sourceSeries;
  private final boolean tenant;

  /// @param confined reads only what `storage` has in the scope
  public ScopedExpressions(Expressions storage, Scope scope, Expressions confined) {
    this(storage, scope, confined, Optional.empty(), false);
  }

  /// @param engine evaluates `confined`
  public ScopedExpressions(Expressions storage, Scope scope, Expressions confined, Engine engine) {
    this(
        storage,
        scope,
        confined,
        engine.source() instanceof SourceSeries series ? Optional.of(series) : Optional.empty(),
        false);
  }

  private ScopedExpressions(
      Expressions storage,
      Scope scope,
      Expressions confined,
      Optional<SourceSeries> sourceSeries,
      boolean tenant) {
    this.tenant = tenant;
    this.sourceSeries = sourceSeries;
    this.storage = storage;
    this.scope = scope;
    this.confined = confined;
  }

  /// A copy that knows whether the storage keeps the team apart without a label
  public ScopedExpressions onTenant(boolean isTenant) {
    return new ScopedExpressions(storage, scope, confined, sourceSeries, isTenant);
  }

  /// The scope's label, if the team's series may have their own of that name.
  Optional<String> tenantLabel() {
    return tenant ? Optional.of(scope.label()) : Optional.empty();
  }

  Optional<SourceSeries> sourceSeries() {
    return sourceSeries;
  }

  @Override
  public Optional<SourceDirectory> directory() {
    if (sourceSeries.isPresent()) {
      return SourceDirectory.of(sourceSeries.get().lookup());
    }
    return storage instanceof SourceDirectory.Holder holder ? holder.directory() : Optional.empty();
  }

  @Override
  public Expression compile(String text) {
    return confined.compile(text);
  }

  @Override
  public Expression probe() {
    return confined.probe();
  }

  @Override
  public Expressions together(Together group) {
    return confined.together(group);
  }

  /// A multi-tenant storage keeps a team's series without its label, so that is put back.
  @Override
  public List<Sample> lastOf(List<Matcher> matchers, long fromExclusive, long toInclusive)
      throws EvaluationException {
    List<Matcher> others =
        matchers.stream().filter(each -> !each.name().equals(scope.label())).toList();
    return confined.lastOf(others, fromExclusive, toInclusive).stream()
        .map(this::labelled)
        .toList();
  }

  private Sample labelled(Sample sample) {
    Optional<String> team = sourceSeries.isEmpty() ? scope.onlyValue() : Optional.empty();
    Labels labels =
        team.map(name -> sample.labels().with(scope.label(), name)).orElse(sample.labels());
    return new Sample(labels, sample.timestampMillis(), sample.value(), sample.histogram());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ScopedExpressions that
        && storage.equals(that.storage)
        && scope.equals(that.scope);
  }

  @Override
  public int hashCode() {
    return Objects.hash(storage, scope);
  }
}
