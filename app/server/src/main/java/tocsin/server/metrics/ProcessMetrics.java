package tocsin.server.metrics;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryPoolAllocationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmNativeMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import tocsin.notify.Receiver;
import tocsin.version.Version;

/// Build, JVM and configuration reload metrics.
public final class ProcessMetrics {
  private final Gauge reloadSuccess;
  private final Gauge reloadTime;
  private final Gauge configHash;
  private final Gauge quarantined;
  private final DegradationMetrics degradations;

  /// Registers the metrics.
  ///
  /// @param alertmanager the version reported to Alertmanager's clients
  public ProcessMetrics(PrometheusRegistry registry, String version, String alertmanager) {
    registerJvm(registry);
    degradations = new DegradationMetrics(registry);
    build(registry, "alertmanager_build", alertmanager);
    build(registry, "tocsin_build", version);
    build(registry, "prometheus_build", Version.PROMETHEUS);
    reloadSuccess =
        Gauge.builder()
            .name("alertmanager_config_last_reload_successful")
            .help("Whether the last configuration reload attempt was successful.")
            .register(registry);
    reloadTime =
        Gauge.builder()
            .name("alertmanager_config_last_reload_success_timestamp_seconds")
            .help("Timestamp of the last successful configuration reload.")
            .register(registry);
    alias(registry, "prometheus_config_last_reload_successful", reloadSuccess);
    alias(registry, "prometheus_config_last_reload_success_timestamp_seconds", reloadTime);
    configHash =
        Gauge.builder()
            .name("alertmanager_config_hash")
            .help("Hash of the currently loaded alertmanager configuration.")
            .register(registry);
    quarantined =
        Gauge.builder()
            .name("tocsin_rule_files_quarantined")
            .help(
                "Rule files with errors. Their last valid version, if any, is still"
                    + " evaluated.")
            .register(registry);
  }

  private static void registerJvm(PrometheusRegistry registry) {
    JvmThreadsMetrics.builder().register(registry);
    JvmBufferPoolMetrics.builder().register(registry);
    JvmClassLoadingMetrics.builder().register(registry);
    JvmCompilationMetrics.builder().register(registry);
    JvmGarbageCollectorMetrics.builder().register(registry);
    JvmMemoryPoolAllocationMetrics.builder().register(registry);
    JvmMemoryMetrics.builder().register(registry);
    JvmRuntimeInfoMetric.builder().register(registry);
    io.prometheus.metrics.instrumentation.jvm.ProcessMetrics.builder().register(registry);
    // To find that tracking is off, the library would start the whole JMX server.
    if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.contains("NativeMemoryTracking"))) {
      JvmNativeMemoryMetrics.builder().register(registry);
    }
  }

  /// Sets the number of quarantined rule files.
  public void quarantined(int files) {
    quarantined.set(files);
  }

  /// One reload covers the routing configuration and the rules, so both programs' metrics agree.
  private static void alias(PrometheusRegistry registry, String name, Gauge source) {
    GaugeWithCallback.builder()
        .name(name)
        .help("The same as " + source.collect().getMetadata().getName() + ".")
        .callback(gauge -> gauge.call(source.get()))
        .register(registry);
  }

  private static void build(PrometheusRegistry registry, String name, String version) {
    Info.builder()
        .name(name)
        .help("Always 1, with the version as labels.")
        .labelNames("version", "revision", "branch", "goversion")
        .register(registry)
        .setLabelValues(version, Version.revision(), "main", System.getProperty("java.version"));
  }

  /// A configuration was loaded.
  public void loaded(Instant at, long hash) {
    reloadSuccess.set(1);
    reloadTime.set((double) at.getEpochSecond());
    configHash.set((double) (hash & 0xffff_ffff_ffffL));
  }

  /// A configuration was refused.
  public void refused() {
    reloadSuccess.set(0);
  }

  /// Counts the degraded notifications of newly loaded receivers.
  public void watch(List<Receiver> receivers) {
    receivers.forEach(degradations::watch);
  }
}
