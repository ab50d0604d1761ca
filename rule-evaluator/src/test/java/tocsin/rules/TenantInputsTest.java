package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.Lateness;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.PushedExpression.InputSeries;
import tocsin.rules.promql.EmbeddedStoreExpressions;

/// A rule with `source_tenants` sees other labels than those with which its series arrive.
final class TenantInputsTest {
  @Test
  void aSeriesWhoseBacklogIsArrivingIsIncomplete() throws EvaluationException {
    Labels stored = Labels.of("__name__", "load", "tenant", "shop");
    var store = new PushedStore();
    store.push(List.of(new Sample(stored, 0, 1), new Sample(stored, 15_000, 1)));
    Engine engine =
        new Engine(
                store,
                EngineOptions.SERVER,
                Engine.Limits.SERVER,
                new EngineMetrics(new PrometheusRegistry()))
            .forTenants(Scope.of("tenant", "shop"));
    var load =
        (PushedExpression)
            new EmbeddedStoreExpressions(engine, () -> Duration.ofMinutes(5)).compile("load");

    assertThat(
            load.inputs(
                load.reads().getFirst(),
                20_000,
                20_000,
                0,
                series -> series.equals(stored) ? Lateness.BEHIND : Lateness.NONE))
        .containsExactly(
            new InputSeries(
                Labels.of("__name__", "load", "__tenant_id__", "shop"),
                0,
                Long.MAX_VALUE,
                Long.MAX_VALUE));
  }
}
