package tocsin.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Engine.QueryOptions;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.QueryException;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.random.RandomQueries;
import tocsin.promql.random.RandomQueries.Dialect;
import tocsin.promql.random.RandomSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Random queries read no series outside their scope, whether the source or the expression is
/// confined. `-Dtocsin.promql.seeds` sets the count.
final class ScopedQueriesTest {
  private static final long START = 1_700_000_000_000L;
  private static final long END = START + 30 * RandomSeries.INTERVAL;
  private static final int SEEDS = Integer.getInteger("tocsin.promql.seeds", 6);
  private static final List<Scope> SCOPES =
      List.of(
          Scope.of("job", "a"),
          new Scope("job", List.of("b", "c")),
          Scope.of("code", "500"),
          Scope.of("job", ".*"));
  private static final List<String> INDIRECT =
      List.of(
          "info(label_replace(label_replace(vector(1), 'job', 'b', '', ''), 'instance',"
              + " '0', '', ''), {__name__='meta'})",
          "topk(scalar(count(g{job!='a'})), c_total)",
          "max_over_time(sum({job=~'.+'} > 0)[2m:30s] offset 1m)",
          "-(g{job='c'} @ end()) or absent_over_time(odd{job=''}[1m])");

  private final Set<Labels> selected = new HashSet<>();
  private MemorySource series = new MemorySource();
  private final Engine engine =
      new Engine(
          this::recording,
          EngineOptions.SCRIPTS,
          Engine.Limits.SERVER,
          new EngineMetrics(new PrometheusRegistry()));

  private SeriesSource.Selector recording(List<Matcher> matchers) {
    try (SeriesSource.Selector selector = series.prepare(matchers)) {
      selector.select(START, END).series().forEach(each -> selected.add(each.labels()));
    } catch (SourceException e) {
      throw new AssertionError(e);
    }
    return series.prepare(matchers);
  }

  private interface Confinement {
    void run(String query, Scope scope);
  }

  private void assertConfines(Confinement confinement) {
    int reads = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      var random = new Random(seed);
      series = new MemorySource();
      new RandomSeries(random, true).fill(series, START, 30, false);
      var generator = new RandomQueries(random, Dialect.CURRENT);
      var queries = new ArrayList<>(INDIRECT);
      IntStream.range(0, 25).forEach(_ -> queries.add(generator.query(random.nextInt(4))));
      for (String query : queries) {
        for (Scope scope : SCOPES) {
          selected.clear();
          try {
            confinement.run(query, scope);
          } catch (QueryException _) {
            // What a failing query has read counts too.
          }
          assertThat(selected)
              .as("seed %d, %s in %s", seed, query, scope)
              .allMatch(scope::contains);
          reads += selected.size();
        }
      }
    }
    assertThat(reads).isGreaterThan(100 * SEEDS);
  }

  @Test
  void aConfinedSourceGivesNoOtherSeries() {
    assertConfines((query, scope) -> {
      engine.confinedTo(scope).instant(query, END, QueryOptions.none());
      engine.forRulesOf(scope).range(query, START, END, 120_000, QueryOptions.none());
    });
  }

  @Test
  void aRewrittenExpressionSelectsNoOtherSeriesOnAnotherServer() {
    assertConfines((query, scope) -> {
      Expr expr = Parser.parse(query, ParserOptions.ALL);
      if (query.contains("info(")) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> ScopedSelectors.requireConfinable(expr, scope));
        return;
      }
      ScopedSelectors.requireConfinable(expr, scope);
      engine.instant(
          Printer.print(ScopedSelectors.restrict(expr, scope)), END, QueryOptions.none());
      engine.instant(Printer.print(ScopedSelectors.replace(expr, scope)), END, QueryOptions.none());
    });
  }

  @Test
  void aRuleLosesItsMatcherForAnotherTeamAndAQueryKeepsIt() {
    Expr expr = Parser.parse("info(up{job='b'}, {version=~'.+'})", ParserOptions.ALL);
    assertThat(Printer.print(ScopedSelectors.replace(expr, SCOPES.getFirst())))
        .isEqualTo("info(up{job=\"a\"}, {version=~\".+\"})");
    assertThat(Printer.print(ScopedSelectors.restrict(expr, SCOPES.getFirst())))
        .isEqualTo("info(up{job=\"a\",job=\"b\"}, {version=~\".+\"})");
  }
}
