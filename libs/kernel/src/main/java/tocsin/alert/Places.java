package tocsin.alert;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.labels.Labels;

/// Finds the thing that an alert is about among its labels.
public final class Places {
  /// The labels that name a thing, most specific first.
  private static final List<String> THINGS =
      List.of(
          "deployment",
          "statefulset",
          "daemonset",
          "cronjob",
          "job_name",
          "horizontalpodautoscaler",
          "persistentvolumeclaim",
          "pod",
          "node",
          "nodename",
          "host",
          "hostname",
          "instance",
          "service",
          "service.name",
          "service_name");

  private static final List<String> PLACES =
      Stream.concat(THINGS.stream(), Stream.of("namespace", "job")).toList();

  private static final String STATE_METRICS = "kube-state-metrics";

  /// The name of a port in a Kubernetes Service. An application's own `endpoint` is no noise.
  private static final Pattern PORT =
      Pattern.compile("\\d+|([a-z0-9]+-)*(metrics|https?|web|prometheus)(-[a-z0-9]+)*");

  private static final int MAX_PORT = 63;

  private Places() {}

  /// The label that says best where an alert is; empty if only its name and severity remain.
  public static Optional<String> label(Labels labels) {
    return Stream.concat(PLACES.stream(), IntStream.range(0, labels.size()).mapToObj(labels::name))
        .filter(name -> !name.equals(Labels.ALERT_NAME) && !name.equals("severity"))
        .filter(labels::has)
        .findFirst();
  }

  /// The value of that label, after its name unless that is obvious; can be empty.
  public static String text(Labels labels) {
    return label(labels)
        .map(name -> (PLACES.contains(name) ? "" : name + "=") + labels.get(name))
        .orElse("");
  }

  /// What sets an alert apart from others of its name, as the headline of a message says it.
  public static String of(Labels alert) {
    return text(withoutExporter(alert));
  }

  /// Removes the labels that say only how a series was scraped. In Kubernetes, a series about a
  /// node or a workload also has the labels of the pod that exports it.
  public static Labels withoutExporter(Labels labels) {
    Labels rest = labels.filter(name -> !isExporters(name, labels));
    boolean namesThing = THINGS.stream().anyMatch(rest::has);
    return namesThing && labels.get("job").contains(STATE_METRICS)
        ? rest.without(Set.of("job"))
        : rest;
  }

  private static boolean isExporters(String name, Labels labels) {
    String value = labels.get(name);
    String job = labels.get("job");
    return switch (name) {
      case "instance" -> job.contains(STATE_METRICS);
      case "service" ->
          namesExporter(job, value) || job.contains(STATE_METRICS) || value.endsWith("kubelet");
      // Only a series about a pod has its uid, and that pod may be an exporter.
      case "pod", "container" -> namesExporter(job, value) && !labels.has("uid");
      case "uid" -> labels.has("pod");
      case "endpoint" ->
          labels.has("namespace") && value.length() <= MAX_PORT && PORT.matcher(value).matches();
      // The Prometheus Operator adds it as `namespace/name`.
      case "prometheus" -> value.contains("/");
      case "metrics_path" -> true;
      default -> false;
    };
  }

  private static boolean namesExporter(String job, String value) {
    return Stream.of(STATE_METRICS, "exporter")
        .anyMatch(word -> job.contains(word) && value.contains(word));
  }
}
