package tocsin.problem.detect;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.ReceiverGraph;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemSettings;

/// Finds the receivers whose steps and fallbacks have all failed.
final class PagingFailures implements Detector {
  private static final Logger LOG = LoggerFactory.getLogger(PagingFailures.class);

  private final OnCallHost host;
  private final Supplier<ProblemSettings> settings;
  private Set<String> exhausted = Set.of();
  private volatile Map<String, List<Alert>> failed = Map.of();

  PagingFailures(OnCallHost host, Supplier<ProblemSettings> settings, PrometheusRegistry registry) {
    this.host = host;
    this.settings = settings;
    GaugeWithCallback.builder()
        .name("tocsin_paging_failed_alerts")
        .help("Unacknowledged alerts for which every step and fallback has failed.")
        .labelNames("receiver")
        .callback(
            gauge -> failed.forEach((receiver, alerts) -> gauge.call(alerts.size(), receiver)))
        .register(registry);
  }

  @Override
  public List<Problem> find(Instant now) {
    Map<String, Set<Alert>> withAlarms = host.failedPages();
    exhausted = Set.copyOf(withAlarms.keySet());
    var current = new TreeMap<String, List<Alert>>();
    withAlarms.forEach(
        (receiver, alerts) -> current.put(receiver, alerts.stream().filter(this::counts).toList()));
    current.values().removeIf(List::isEmpty);
    current.forEach((receiver, alerts) -> {
      if (!failed.containsKey(receiver)) {
        LOG.atError()
            .addKeyValue("receiver", receiver)
            .addKeyValue("alerts", Problem.namesOf(alerts))
            .log("Every step and fallback of a receiver has failed");
      }
    });
    failed = current;
    return current.entrySet().stream()
        .map(each -> problem(each.getKey(), each.getValue(), host.reach()))
        .toList();
  }

  /// A failed alarm takes another way instead. If that is turned off, the other old alarms count,
  /// as they always have.
  private boolean counts(Alert alert) {
    if (!AlarmLabels.isAlarm(alert.labels())) {
      return true;
    }
    return !settings.get().alerts() && !alert.name().equals(ProblemKind.PAGING_FAILED.alarmName());
  }

  static Problem problem(String receiver, List<Alert> alerts, ReceiverGraph reach) {
    return new Problem(
            ProblemKind.PAGING_FAILED,
            Labels.of("receiver", receiver),
            Problem.State.FIRING,
            "Every step and fallback of " + receiver + " has failed",
            "The errors are on the Receivers page, and in `tocsin outbox show`.")
        .losing(alerts.stream().map(Alert::labels))
        .ownedBy(reach.scopeOf(receiver));
  }

  /// The receivers that have reached nobody with some alert or alarm.
  Set<String> exhausted() {
    return exhausted;
  }

  /// The receivers whose failures `TocsinPagingFailed` reports now.
  Set<String> covered() {
    var covered = new HashSet<String>();
    if (settings.get().allows(ProblemKind.PAGING_FAILED.alarm().orElseThrow())) {
      covered.addAll(failed.keySet());
      failed.keySet().forEach(receiver -> covered.addAll(host.reach().others(receiver)));
    }
    return covered;
  }
}
