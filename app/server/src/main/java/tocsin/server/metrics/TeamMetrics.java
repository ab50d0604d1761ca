package tocsin.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import tocsin.labels.Scope;
import tocsin.server.teams.TeamQuotas;
import tocsin.server.teams.TeamStatus;
import tocsin.server.teams.TeamUsage;

/// The usage of teams as metrics. The label `scope` names the team, because `team` or `namespace`
/// could be the label of scopes, and would make these series the team's own.
public record TeamMetrics(TeamStatus status) implements MultiCollector {
  private static final String USAGE = "tocsin_team_usage";
  private static final String LIMIT = "tocsin_team_limit";
  private static final String REACHED = "tocsin_team_limit_reached";
  private static final String REJECTED = "tocsin_team_documents_rejected";

  @Override
  public MetricSnapshots collect() {
    var usage = GaugeSnapshot.builder().name(USAGE).help("What a team uses of a limit.");
    var limits =
        GaugeSnapshot.builder().name(LIMIT).help("A limit of a team; absent if there is none.");
    var reached =
        CounterSnapshot.builder()
            .name(REACHED)
            .help(
                "Series, alerts, silences and notifications that a limit refused or" + " delayed.");
    List<TeamUsage> teams = usage();
    for (TeamUsage team : teams) {
      for (TeamUsage.Amount amount : team.amounts()) {
        Labels labels = Labels.of("scope", team.name(), "limit", amount.limit().key());
        usage.dataPoint(gauge(labels, amount.used()));
        if (amount.maximum() > 0) {
          limits.dataPoint(gauge(labels, amount.maximum()));
          long times = amount.reached().map(TeamQuotas.Reached::times).orElse(0L);
          reached.dataPoint(
              CounterDataPointSnapshot.builder().labels(labels).value((double) times).build());
        }
      }
    }
    return MetricSnapshots.of(usage.build(), limits.build(), reached.build(), rejected(teams));
  }

  private GaugeSnapshot rejected(List<TeamUsage> teams) {
    var counts = new TreeMap<String, Long>();
    teams.forEach(team -> counts.put(team.name(), 0L));
    status
        .rejections(Optional.empty())
        .forEach(
            each -> counts.merge(each.owner().flatMap(Scope::onlyValue).orElse(""), 1L, Long::sum));
    var gauge =
        GaugeSnapshot.builder()
            .name(REJECTED)
            .help("Rule files, routes and Kubernetes objects of a team that are" + " invalid.");
    counts.forEach((team, count) -> gauge.dataPoint(gauge(Labels.of("scope", team), count)));
    return gauge.build();
  }

  /// The other metrics matter most while the pipeline is too busy to answer.
  private List<TeamUsage> usage() {
    try {
      return status.usage(Optional.empty());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (RejectedExecutionException _) {
      return List.of();
    }
  }

  private static GaugeDataPointSnapshot gauge(Labels labels, long value) {
    return GaugeDataPointSnapshot.builder().labels(labels).value((double) value).build();
  }
}
