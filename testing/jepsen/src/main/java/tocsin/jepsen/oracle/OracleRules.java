package tocsin.jepsen.oracle;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The rules that both Tocsin and the oracle evaluate. An alert is identified by its name and its
/// `instance` label. A duration in angle brackets is a number of steps.
final class OracleRules {
  /// Recorded by every evaluation of every group.
  static final String EVALUATED = "group:evaluated";

  /// The source of the inhibition rule, which compares `instance`.
  static final String INHIBITOR = "SiteDown";

  static final String INHIBITED = "HostDown";

  /// Pending from the start of a run to its end.
  static final String PENDING = "Pending";

  /// On spikes of an exporter with old timestamps, which are shorter than its `for`.
  static final String OLD_SPIKE = "CloudSpike";

  /// On the age of that exporter's samples.
  static final String OLD_AGE = "CloudBehind";

  /// The built-in alert of a member that reaches neither its peers nor a sender.
  static final String CUT_OFF = "TocsinMemberCutOff";

  /// The built-in alert of members that get no samples.
  static final String SILENT = "TocsinSourceSilent";

  /// The alerts that plain PromQL makes true when samples are missing.
  static final Set<String> TRUE_WITHOUT_SAMPLES =
      Set.of(
          "HostSilent",
          "BatchAbsent",
          "Blipping",
          "FewJobs",
          "NoHeartbeat",
          "PairAbsent",
          "Unfinished");

  private static final Pattern STEPS = Pattern.compile("<([0-9.]+)>");

  private static final String EVERY_GROUP =
      """
      - {record: 'group:evaluated', expr: 'vector(1)', labels: {group: 'GROUP'}}
      - {record: 'job:unfinished', expr: 'accepted_total - finished_total', labels: {group: 'GROUP'}}
      - {alert: Unfinished, expr: 'accepted_total - finished_total > 0', for: <2>, labels: {instance: '{{ $labels.job }}-GROUP'}}
      """;

  /// A group that reads another's results runs half a step later, so that Prometheus has them.
  private static final List<String> GROUPS =
      List.of(
          """
          - {record: 'instance:errors:rate', expr: 'sum by (instance) (rate(errors_total[<4>]))'}
          - {record: 'instance:requests:rate', expr: 'sum by (instance) (rate(requests_total[<4>]))'}
          - {record: 'instance:errors:ratio', expr: 'instance:errors:rate / instance:requests:rate'}
          - {record: 'instance:errors:max_ratio', expr: 'max_over_time(instance:errors:ratio[<1.5>])'}
          - {alert: Busy, expr: 'instance:requests:rate > 0 and on (instance) started == 1'}
          - {alert: Pending, expr: 'rate(requests_total[<4>]) > 0 and started == 1', for: 1d}
          """,
          """
          - {alert: SiteDown, expr: 'site_down == 1'}
          - {alert: HostDown, expr: 'host_down == 1', for: <1>}
          - {alert: QueueLong, expr: 'queue_length > 100', for: <1>}
          - {alert: Flapping, expr: 'flapping == 1', for: <1>}
          - {alert: Blipping, expr: 'blipping == 1', for: <3>}
          - {alert: BackupFailed, expr: 'backup_failed == 1'}
          """,
          """
          - {record: 'shop:requests:rate', expr: 'sum(rate(shop_requests_total[<4>]))'}
          - {alert: TooMuchTraffic, expr: 'shop:requests:rate > 60', for: <1>}
          - {record: 'api:errors:ratio', expr: 'sum(rate(api_errors_total[<4>])) / sum(rate(api_requests_total[<4>]))'}
          - {alert: CanaryErrors, expr: 'api:errors:ratio > 0.05', for: <12>}
          - {record: 'job:cpu:rate', expr: 'sum by (job) (rate(container_cpu_total[<8>]))'}
          - {alert: CloudSpike, expr: 'cloud_errors > 100', for: <8>}
          - {alert: CloudBehind, expr: 'time() - timestamp(cloud_errors) > SILENCE and on () started == 1'}
          - {alert: OnOldSamples, expr: 'queue_length{instance="prometheus-1"} > 100 and on () max_over_time(cloud_up[<80>])'}
          - {alert: OnJitter, expr: 'queue_length{instance="prometheus-2"} > 100 and on () rate(container_seconds_total[<12>]) > 0'}
          - {alert: OnSlowClock, expr: 'queue_length{instance="prometheus-3"} > 100 and on () max_over_time(slow_clock_up[<80>])'}
          """,
          """
          - {record: 'team:errors:ratio', expr: 'instance:errors:ratio * on (instance) group_left (team) service_info'}
          - {alert: Errors, expr: 'team:errors:ratio > 0.01', for: <1>}
          - {alert: AnyQueueLong, expr: 'max(queue_length{instance=~".+-3"}) > 100'}
          - {alert: EverDown, expr: 'max_over_time(host_down{instance=~".+-1"}[1d]) == 1'}
          - {record: 'job:filler:sum', expr: 'sum by (job) (filler)'}
          """,
          """
          - {alert: HostSilent, expr: 'time() - max by (instance) (timestamp(host_up)) > SILENCE', for: <2>}
          - {alert: BatchAbsent, expr: 'absent_over_time(batch_jobs_total[<4>])'}
          - {record: 'batch:jobs:rate', expr: 'rate(batch_jobs_total[<4>])'}
          - {record: 'worker:jobs:rate', expr: 'sum(rate(worker_jobs_total[<4>]))'}
          - {alert: FewJobs, expr: 'worker:jobs:rate < 20', for: <1>}
          """,
          """
          - {alert: NoHeartbeat, expr: 'absent(heartbeat{instance="prometheus"})'}
          - {alert: NoHeartbeat, expr: 'absent(heartbeat{instance="vmagent"})'}
          - {record: 'cron:pushes:count', expr: 'sum(count_over_time(irregular[<8>]))'}
          - {record: 'slow:requests:rate', expr: 'sum(rate(slow_requests_total[<12>]))'}
          - {alert: PairDoubled, expr: 'count(pair_requests_total) > 1'}
          - {alert: PairAbsent, expr: 'absent_over_time(pair_requests_total[<8>])'}
          - {alert: PairBusy, expr: 'rate(pair_requests_total[<8>]) > 0 and on () started == 1'}
          """);

  private OracleRules() {}

  /// The content of a rule file, whose path decides the names of its groups.
  static String text(Timing timing, Path file, Phases.Encoding encoding) {
    var phases = new Phases(timing.step());
    var text = new StringBuilder("groups:\n");
    for (int group = 0; group < Phases.GROUPS; group++) {
      text.append("- name: " + phases.name(group, file, encoding) + "\n")
          .append("  interval: <1>\n  rules:\n")
          .append(EVERY_GROUP.replace("GROUP", Integer.toString(group)).indent(2))
          .append(GROUPS.get(group).indent(2));
    }
    long step = timing.step().toMillis();
    return STEPS
        .matcher(text)
        .replaceAll(steps -> Math.round(Double.parseDouble(steps.group(1)) * step) + "ms")
        .replace("SILENCE", Long.toString(timing.steps(4).toSeconds()));
  }
}
