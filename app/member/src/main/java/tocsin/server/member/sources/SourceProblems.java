package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.SourceProblem;
import tocsin.labels.Labels;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// Finds and logs the senders whose series get no rules of `per_source`. One thread calls [#check];
/// any may read the result.
final class SourceProblems {
  private static final Logger LOG = LoggerFactory.getLogger(SourceProblems.class);

  /// A sender that has been corrected or stopped is reported for this long.
  private static final Duration RECENT = Duration.ofMinutes(5);

  private static final int MAX_OF_A_KIND = 10;

  private final SeriesSource.Selector up;
  private volatile List<SourceProblem> current = List.of();

  SourceProblems(SeriesSource store) {
    up = store.prepare(List.of(SourceActivity.UP));
  }

  List<SourceProblem> current() {
    return current;
  }

  /// Blocks.
  void check(SourceMonitor.Situation at, Map<Labels, SourceMonitor.Status> statuses)
      throws SourceException {
    var found =
        new ArrayList<>(unlabelled(PerSource.split(at.config().settings().perSource()), at.now()));
    at.found().excluded().entrySet().stream()
        .filter(each ->
            Optional.ofNullable(statuses.get(each.getKey()))
                .flatMap(SourceMonitor.Status::lastSample)
                .filter(at.now().minus(RECENT)::isBefore)
                .isPresent())
        .limit(MAX_OF_A_KIND)
        .forEach(each -> found.add(SourceProblem.excluded(each.getKey(), each.getValue())));
    at.found().problems().stream().limit(MAX_OF_A_KIND).forEach(found::add);
    for (SourceProblem problem : found) {
      if (current.stream().noneMatch(known -> known.text().equals(problem.text()))) {
        LOG.atWarn()
            .addKeyValue("kind", problem.kind().label())
            .addKeyValue("detail", problem.text())
            .log("Some series belong to no source, or to an uncertain one");
      }
    }
    current = List.copyOf(found);
  }

  /// One target of each job.
  private Collection<SourceProblem> unlabelled(List<PerSource> entries, Instant now)
      throws SourceException {
    if (entries.isEmpty()) {
      return List.of();
    }
    long from = now.minus(RECENT).toEpochMilli();
    var byJob = new TreeMap<String, SourceProblem>();
    var last = new SampleBuffer();
    for (SeriesSource.Series series : up.select(from, now.toEpochMilli()).series()) {
      Labels labels = series.labels();
      if (byJob.size() < MAX_OF_A_KIND
          && !WithoutOwnSeries.isOwnUp(labels)
          && entries.stream().noneMatch(entry -> entry.labels().stream().allMatch(labels::has))) {
        last.clear();
        series.last(from, now.toEpochMilli(), last);
        if (last.size() > 0 && !StaleMarker.is(last.value(0))) {
          byJob.computeIfAbsent(
              labels.get("job"),
              _ -> SourceProblem.unlabelled(labels, entries.getFirst().labels()));
        }
      }
    }
    return byJob.values();
  }
}
