package tocsin.server.member.sources;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import tocsin.config.settings.SourceProblem;
import tocsin.server.sources.SourceReport;
import tocsin.server.sources.SourceReport.Source;

/// The metrics of sources. Their label is `source`: with a source's own labels, they would count as
/// its samples.
record SourceMetrics(PrometheusRegistry registry, Supplier<SourceReport> report) {
  void register(IntSupplier overLimit) {
    GaugeWithCallback.builder()
        .name("tocsin_rule_sources_over_limit")
        .help("Sources for which rules are not evaluated, because max_sources is reached.")
        .callback(gauge -> gauge.call(overLimit.getAsInt()))
        .register(registry);
    GaugeWithCallback.builder()
        .name("tocsin_source_problems")
        .help("Warnings about series that belong to no source, or to an uncertain one.")
        .labelNames("kind")
        .callback(gauge -> {
          List<SourceProblem> all = report.get().problems();
          for (SourceProblem.Kind kind : SourceProblem.Kind.values()) {
            gauge.call(
                (double) all.stream().filter(each -> each.kind() == kind).count(), kind.label());
          }
        })
        .register(registry);
    gauge(
        "tocsin_source_last_sample_timestamp_seconds",
        "Time of the source's newest sample.",
        source -> source.lastSample().map(time -> time.toEpochMilli() / 1e3));
    gauge(
        "tocsin_source_delay_seconds",
        "Age of the source's newest sample when this member noticed it.",
        source -> source.delay().map(delay -> delay.toMillis() / 1e3));
    gauge(
        "tocsin_source_series",
        "Series of the source in memory.",
        source -> Optional.of(source.series()));
    gauge(
        "tocsin_source_rule_files",
        "Rule files that run for the source.",
        source -> Optional.of(source.files().size()));
    gauge(
        "tocsin_source_silent",
        "1 if the source is silent.",
        source -> Optional.of(source.state() == SourceReport.State.SILENT ? 1 : 0));
  }

  private void gauge(String name, String help, Function<Source, Optional<? extends Number>> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("source")
        .callback(gauge -> {
          // Values with commas can give two sources one name, which would fail the
          // scrape.
          var named = new HashSet<String>();
          for (Source source : report.get().sources()) {
            if (named.add(source.name())) {
              value
                  .apply(source)
                  .ifPresent(number -> gauge.call(number.doubleValue(), source.name()));
            }
          }
        })
        .register(registry);
  }
}
