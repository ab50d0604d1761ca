package tocsin.storage.remote;

import java.util.List;
import java.util.OptionalInt;
import tocsin.labels.Matcher;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expressions;
import tocsin.rules.QueryLanguage;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.replay.OpaqueSource;

/// The past of a query storage, for the replay of one group that only its server can evaluate.
final class OpaqueHistory implements OpaqueSource {
  private static final int MAX_LOGSQL_EVALUATIONS = 2_000;

  private final QueryHistory history;
  private final QueryLanguage language;

  OpaqueHistory(QueryHistory history, QueryLanguage language) {
    this.history = history;
    this.language = language;
  }

  /// The range query of VictoriaLogs counts in buckets, whatever the expression's window.
  @Override
  public OptionalInt maxEvaluations() {
    return language == QueryLanguage.LOGSQL
        ? OptionalInt.of(MAX_LOGSQL_EVALUATIONS)
        : OptionalInt.empty();
  }

  @Override
  public boolean isTenant() {
    return history.isTenant();
  }

  @Override
  public Expressions expressions() {
    return history.expressions();
  }

  /// Loki evaluates a range on multiples of its step, so each time gets the result of the multiple
  /// before it.
  @Override
  public List<Sample> range(String query, long from, long to, long step)
      throws EvaluationException {
    long shift = language == QueryLanguage.LOGQL ? Math.floorMod(from, step) : 0;
    return history.range(query, from - shift, to - shift, step).stream()
        .map(each ->
            new Sample(
                each.labels(), each.timestampMillis() + shift, each.value(), each.histogram()))
        .toList();
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return history.prepare(matchers);
  }
}
