package tocsin.server.demo;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import tocsin.labels.Labels;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Simulated hosts and services. Their history shows an incident that builds up until the demo
/// starts. It crosses the thresholds only then, or its alerts would count as found in a backlog.
final class Fleet {
  static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration HISTORY = Duration.ofMinutes(55);
  private static final Duration ONSET = Duration.ofMinutes(4);

  /// How far the incident gets in the history; no threshold is below half way.
  private static final double BUILD_UP = 0.45;

  private static final int INSTANCES = 12;
  private static final String STATE = "kube-state-metrics";
  private static final List<String> REGIONS = List.of("eu-west", "us-east", "ap-south");

  /// A gauge that moves from `healthy` to `faulty` on the first `affected` instances of a job.
  private record Metric(String name, String job, double healthy, double faulty, int affected) {}

  /// A gauge of one Kubernetes object, with the labels of the pod that exports it.
  ///
  /// @param pairs each as `name=value`, separated by spaces
  private record KubernetesMetric(Metric metric, String pairs) {
    Labels labels() {
      return Labels.of(pairs.split("[ =]", -1));
    }
  }

  private static final List<Metric> METRICS =
      List.of(
          new Metric("up", "node", 1, 0, 1),
          new Metric("node_filesystem_used_bytes", "node", 6e11, 9.4e11, 3),
          new Metric("node_filesystem_size_bytes", "node", 1e12, 1e12, 0),
          new Metric("node_cpu_usage_ratio", "node", 0.35, 0.93, 9),
          new Metric("node_memory_usage_ratio", "node", 0.55, 0.94, 5),
          new Metric("node_timex_offset_seconds", "node", 0.004, 0.09, 2),
          new Metric("http_requests:rate5m", "checkout", 420, 510, 12),
          new Metric("http_errors:rate5m", "checkout", 2, 34, 5),
          new Metric("http_request_duration_seconds:p99", "checkout", 0.18, 1.3, 11),
          new Metric("tls_certificate_remaining_days", "gateway", 60, 9, 2),
          new Metric("pg_replication_lag_seconds", "postgres", 2, 85, 1),
          new Metric("pg_connections_usage_ratio", "postgres", 0.4, 0.9, 4),
          new Metric("backup_age_hours", "postgres", 12, 31, 1),
          new Metric("kafka_consumergroup_lag", "kafka", 900, 14_000, 7),
          new Metric("edge_probe_seconds", "edge", 0.2, 4, INSTANCES));

  private static final String OF_STATE =
      "namespace=storefront instance=10.42.0.9:8080 endpoint=http service=kube-state-metrics" + " ";
  private static final String OF_STATE_POD =
      OF_STATE + "container=kube-state-metrics pod=kube-state-metrics-5b7d9f6c8-q2z7n ";
  private static final String OF_KUBELET =
      "namespace=storefront instance=10.0.2.14:10250 endpoint=https-metrics service=kubelet"
          + " metrics_path=/metrics node=worker-2 ";

  private static final List<KubernetesMetric> KUBERNETES =
      List.of(
          new KubernetesMetric(
              new Metric("kube_pod_restarts:increase15m", STATE, 0, 7, 1),
              OF_STATE + "pod=cart-6c9f8d7b5-x4k2p container=cart uid=7f3c1e52-0b9d"),
          new KubernetesMetric(
              new Metric("kube_deployment_unavailable:ratio", STATE, 0, 0.67, 1),
              OF_STATE_POD + "deployment=cart"),
          new KubernetesMetric(
              new Metric("kube_cronjob_success_age_hours", STATE, 2, 9, 1),
              OF_STATE_POD + "cronjob=send-invoices"),
          new KubernetesMetric(
              new Metric("kubelet_volume_used:ratio", "kubelet", 0.7, 0.985, 1),
              OF_KUBELET + "persistentvolumeclaim=orders-db-0"),
          new KubernetesMetric(
              new Metric("container_cpu_throttled:ratio", "kubelet", 0.05, 0.41, 1),
              OF_KUBELET + "pod=images-84d7c6f9b-m8w3t container=images"));

  /// The teams that own jobs, in the demo of teams.
  private static final Map<String, String> OWNERS =
      Map.of("checkout", "shop", "gateway", "shop", "postgres", "data", "kafka", "data");

  private final DemoClient client;
  private final Map<String, String> owners;
  private final long started;
  private boolean hasHistory;

  Fleet(DemoClient client, Instant started, boolean teams) {
    this.owners = teams ? OWNERS : Map.of();
    this.client = client;
    this.started = started.toEpochMilli();
  }

  /// Writes the history at the first call, and then the present samples.
  void writeSamples() throws IOException, InterruptedException {
    long[] times =
        hasHistory
            ? new long[] {Instant.now().toEpochMilli()}
            : LongStream.iterate(
                    started - HISTORY.toMillis(),
                    at -> at <= started,
                    at -> at + INTERVAL.toMillis())
                .toArray();
    var message = new ProtoOut(1 << 16);
    for (Metric metric : METRICS) {
      for (int instance = 0; instance < INSTANCES; instance++) {
        Labels labels =
            Labels.of(
                "instance",
                metric.job() + "-" + (instance + 1),
                "region",
                REGIONS.get(instance % REGIONS.size()));
        message.message(1, series(metric, labels, instance, times));
      }
    }
    KUBERNETES.forEach(each -> message.message(1, series(each.metric(), each.labels(), 0, times)));
    client.remoteWrite(message.toBytes());
    hasHistory = true;
  }

  private ProtoOut series(Metric metric, Labels labels, int instance, long[] times) {
    ProtoOut series =
        SeriesProto.series(
            labels
                .with(Labels.METRIC_NAME, metric.name())
                .with("job", metric.job())
                .with("team", owners.getOrDefault(metric.job(), "")));
    for (long at : times) {
      SeriesProto.addSample(series, at, value(metric, instance, at));
    }
    return series;
  }

  private double value(Metric metric, int instance, long at) {
    double incident =
        at > started ? 1 : BUILD_UP * Math.exp((double) (at - started) / ONSET.toMillis());
    double progress = instance < metric.affected() ? incident : 0;
    double noise =
        0.012 * Math.sin(at / 47e3 + instance) + 0.008 * Math.sin(at / 11e3 + 2 * instance);
    double value = metric.healthy() + (metric.faulty() - metric.healthy()) * (progress + noise);
    return metric.name().equals("up") ? Math.abs(Math.rint(value)) : value;
  }
}
