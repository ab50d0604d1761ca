package tocsin.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.Prepared;
import tocsin.promql.source.SeriesSource.Series;

final class HiddenLabelsTest {
  private final MemorySource source = new MemorySource();

  /// The order of the two series depends on the hidden label.
  HiddenLabelsTest() {
    source.add(Labels.of("__name__", "up", "tenant", "shop"), 0, 1);
    source.add(Labels.of("__name__", "up", "job", "a", "tenant", "shop"), 0, 1);
  }

  @Test
  void seriesAreSortedByTheLabelsThatRemain() throws Exception {
    try (var selector = new HiddenLabels(source, List.of("tenant")).prepare(List.of())) {
      assertThat(selector.select(-1, 0).series())
          .map(Series::labels)
          .containsExactly(Labels.of("__name__", "up"), Labels.of("__name__", "up", "job", "a"));
    }
  }

  /// Such copies would be outside the memory budget.
  @Test
  void aRuleKeepsNoCopyOfTheLabelsOfItsSeries() {
    Engine engine =
        new Engine(
                source,
                EngineOptions.SCRIPTS,
                Engine.Limits.SERVER,
                new EngineMetrics(new PrometheusRegistry()))
            .forTenant(Scope.of("tenant", "shop"));
    var copies = new ArrayList<WeakReference<Labels>>();
    Engine.QueryOptions watching =
        Engine.QueryOptions.none()
            .withView(series -> {
              copies.add(new WeakReference<>(series.labels()));
              return series;
            });

    try (Prepared rule = engine.prepare("count(up)")) {
      var _ = rule.instant(0, watching);
      System.gc();

      assertThat(copies).hasSize(2).allMatch(copy -> copy.refersTo(null));
    }
  }
}
