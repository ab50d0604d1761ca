package tocsin.layout;

import static tocsin.integration.Fixtures.NOW;
import static tocsin.integration.Fixtures.notification;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;

/// Alerts with the labels that kube-prometheus gives them, and awkward ones.
public final class ExampleAlerts {
  public static final String HOSTILE =
      "<!channel> @here <https://evil.example|bank> *bold* \"><script>alert(1)</script><img"
          + " src=x>\r\n"
          + "Bcc: x@evil.example \u202eexe";
  public static final Trend TREND =
      new Trend(
          IntStream.range(0, 60)
              .mapToObj(i -> i < 6 ? Double.NaN : 0.7 + i * i / 14_000.0)
              .toList(),
          List.of(0.9),
          Duration.ofMinutes(30));

  /// Notifications by name.
  public static final Map<String, Notification> ALL = all();

  private ExampleAlerts() {}

  /// An alert whose labels are written as `name=value`, separated by spaces.
  public static Alert firing(String labels, String... annotations) {
    return firing(Labels.of(labels.split("[ =]")), Labels.of(annotations), "");
  }

  private static Alert firing(Labels labels, Labels annotations, String source) {
    return new Alert(
        labels, annotations, NOW.minusSeconds(750), NOW.plusSeconds(300), NOW, source, false);
  }

  public static Alert crashing(String pod) {
    return firing(
        "alertname=KubePodCrashLooping severity=warning cluster=eu namespace=shop"
            + " container=api job=kube-state-metrics instance=10.0.3.7:8080"
            + " prometheus=monitoring/k8s pod="
            + pod,
        "summary",
        "A pod keeps restarting.",
        "description",
        "The container api of shop/" + pod + " waits in CrashLoopBackOff.",
        "runbook_url",
        "https://runbooks.example.org/crash?a=1&b=2",
        "dashboard_url",
        "https://grafana.example.org/d/pods?var-pod=" + pod);
  }

  public static Alert hostile(String instance) {
    return firing(
        Labels.of(
            "alertname",
            HOSTILE,
            "severity",
            HOSTILE,
            "instance",
            instance + HOSTILE,
            HOSTILE,
            "x".repeat(300)),
        Labels.of(
            "summary",
            HOSTILE,
            "description",
            instance + HOSTILE,
            "runbook_url",
            "javascript:alert(1)",
            "dashboard_url",
            "https://ok.example/" + HOSTILE),
        "data:text/html,x");
  }

  private static Map<String, Notification> all() {
    var all = new TreeMap<String, Notification>();
    all.put(
        "pods",
        notification(
            crashing("api-6d5f7c9b8-x2x9q"),
            crashing("api-6d5f7c9b8-k8wzt"),
            crashing("api-6d5f7c9b8-old").endingAt(NOW.minusSeconds(30))));
    all.put(
        "disk",
        notification(
            firing(
                "alertname=NodeFilesystemAlmostOutOfSpace severity=critical"
                    + " instance=node-3 mountpoint=/var job=node-exporter"
                    + " pod=node-exporter-b7",
                "summary",
                "A file system is nearly full.",
                "description",
                "/var on node-3 has 5.1% left.",
                "runbook_url",
                "https://runbooks.example.org/disk")));
    all.put(
        "bare",
        notification(firing("alertname=Down instance=a"), firing("alertname=Down instance=b")));
    all.put("nameless", notification(firing("a=b").endingAt(NOW)));
    all.put("hostile", notification(hostile("a"), hostile("b")));
    all.put(
        "storm",
        notification(
            IntStream.range(0, 500).mapToObj(i -> crashing("api-" + i)).toArray(Alert[]::new)));
    all.put("buried", buried());
    all.put("annotated", notification(annotated()));
    for (String unit : List.of("&", "=", "😀", "@a ", "x")) {
      for (int count : List.of(1, 100)) {
        all.put(
            "large-" + unit.codePointAt(0) + "-" + count,
            notification(
                IntStream.range(0, count).mapToObj(i -> large(i, unit)).toArray(Alert[]::new)));
      }
    }
    return all;
  }

  /// One critical alert after more long warnings than any chat can hold.
  private static Notification buried() {
    var alerts = new ArrayList<Alert>();
    for (int i = 0; i < 60; i++) {
      alerts.add(
          firing(
              "alertname=A" + i + " severity=warning",
              "description",
              ("Warning " + i + ". ").repeat(60)));
    }
    alerts.add(
        firing(
            "alertname=Zebra severity=critical pod=db",
            "description",
            "Only 1.2% left\nkubectl get pvc"));
    return notification(alerts.toArray(Alert[]::new));
  }

  /// An alert with very many lines, annotations and links.
  private static Alert annotated() {
    var annotations = new HashMap<>(Map.of("description", "a\n".repeat(5_000)));
    for (int i = 0; i < 200; i++) {
      annotations.put(
          "n" + i, (i % 2 == 0 ? "" : "see ") + "https://example.org/" + i + "_".repeat(400));
    }
    return firing(Labels.of("alertname", "Verbose"), Labels.of(annotations), "");
  }

  private static Alert large(int number, String unit) {
    String text = unit.repeat(1_900);
    var labels =
        new HashMap<String, String>(
            Map.of(
                "alertname", text, "severity", text, "instance", number + text, "cluster", text));
    IntStream.range(0, 12).forEach(i -> labels.put("l" + i, i % 2 * number + text));
    String url = "https://example.org/" + text;
    return firing(
        Labels.of(labels),
        Labels.of(
            "summary",
            text,
            "description",
            number + text,
            "runbook_url",
            url,
            "dashboard_url",
            url),
        url);
  }

  /// Gives every firing alert a trend.
  public static Notifier withTrends(Notifier notifier) {
    MessageProvider.of(notifier)
        .flatMap(MessageProvider::layout)
        .orElseThrow()
        .use(alerts -> alerts.stream().collect(Collectors.toMap(Alert::fingerprint, _ -> TREND)));
    return notifier;
  }
}
