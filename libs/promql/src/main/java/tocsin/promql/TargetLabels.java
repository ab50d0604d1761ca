package tocsin.promql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.ReplicaLabels;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;

/// Finds the labels that some `up` series share. Confined to one thread at a time.
final class TargetLabels {
  /// A target counts for this long after its last scrape.
  private static final long RECENT = Duration.ofMinutes(5).toMillis();

  /// The alerts about a dead server must not get the labels of the one that is left.
  static final long REMEMBERED = Duration.ofHours(1).toMillis();

  static final List<String> IDENTITY = List.of(Labels.METRIC_NAME, "job", "instance");

  /// What the Prometheus Operator gives each target. Routes and inhibitions rely on `namespace`,
  /// which is constant in a small cluster.
  static final Set<String> KUBERNETES =
      Set.of("namespace", "pod", "container", "service", "endpoint", "node", "metrics_path");

  private final List<Series> targets;
  private final List<Relabeled> relabeled = new ArrayList<>(0);
  private final SampleBuffer samples = new SampleBuffer();

  /// Two series that may be one target, before and after it got a label.
  private record Relabeled(Series before, Series after) {}

  TargetLabels(List<Series> up) {
    this.targets = up;
    var byTarget = new HashMap<Labels, Series>();
    for (Series series : up) {
      Labels labels = series.labels();
      Series other = byTarget.put(labels.retain(IDENTITY), series);
      if (other != null && SourceSeries.hasLabels(labels, other.labels())) {
        relabeled.add(new Relabeled(other, series));
      } else if (other != null && SourceSeries.hasLabels(other.labels(), labels)) {
        relabeled.add(new Relabeled(series, other));
      }
    }
  }

  boolean isEmpty() {
    return targets.isEmpty();
  }

  /// The constant labels at a time; empty if no target was scraped shortly before it.
  Optional<ConstantLabels> at(long at) throws SourceException {
    return among(at, series -> isLive(series, at - RECENT, at));
  }

  /// The constant labels at the last scrape in a range.
  ConstantLabels atLastScrape(long from, long to) throws SourceException {
    long newest = from;
    for (Series series : targets) {
      samples.clear();
      series.last(newest, to, samples);
      newest = samples.size() == 0 ? newest : samples.timestamp(0);
    }
    long end = newest;
    Optional<ConstantLabels> live = at(end);
    return live.isPresent()
        ? live.get()
        : among(end, series -> hasSample(series, end - RECENT, end)).orElse(ConstantLabels.NONE);
  }

  private interface Test {
    boolean accepts(Series series) throws SourceException;
  }

  private Optional<ConstantLabels> among(long at, Test counts) throws SourceException {
    Labels shared = sharedBy(counts);
    if (shared == null) {
      return Optional.empty();
    }
    long since = relabeledAt(at);
    Labels sinceThen = since > at ? null : sharedBy(series -> isLive(series, since - 1, at));
    return Optional.of(
        new ConstantLabels(
            sinceThen == null ? shared : sinceThen, external(shared, at), List.of()));
  }

  /// Reads only the series that would change the result. Null if none counts.
  private @Nullable Labels sharedBy(Test counts) throws SourceException {
    Labels shared = null;
    for (Series series : targets) {
      Labels labels = series.labels();
      if ((shared == null || !SourceSeries.hasLabels(labels, shared)) && counts.accepts(series)) {
        shared = shared == null ? labels.without(IDENTITY) : shared.sharedWith(labels);
        if (shared.isEmpty()) {
          break;
        }
      }
    }
    return shared;
  }

  /// A server that gets a new external label ends its old series without stale markers. The first
  /// target that returns with the label shows that those which are still to return will have it.
  ///
  /// @return the time of its first scrape, if that is recent
  private long relabeledAt(long at) throws SourceException {
    long first = Long.MAX_VALUE;
    for (Relabeled target : relabeled) {
      if (!hasSample(target.before(), at - RECENT, at)) {
        continue;
      }
      samples.clear();
      target.after().read(at - RECENT, at, samples);
      long began = samples.size() == 0 ? Long.MAX_VALUE : samples.timestamp(0);
      if (began < first && !isLive(target.before(), began - 1, at)) {
        first = began;
      }
    }
    return first;
  }

  private Labels external(Labels shared, long at) throws SourceException {
    Labels external =
        shared.filter(name -> !name.startsWith("__") && !ReplicaLabels.NAMES.contains(name));
    for (int i = 0; i < targets.size() && !external.isEmpty(); i++) {
      Labels labels = targets.get(i).labels();
      Labels left = isPod(labels) ? external.without(KUBERNETES) : external;
      if (!SourceSeries.hasLabels(labels, left) && isLive(targets.get(i), at - REMEMBERED, at)) {
        Labels values = left;
        left = left.filter(name -> !labels.has(name) || labels.get(name).equals(values.get(name)));
      }
      external = left;
    }
    return external;
  }

  /// Whether some targets of the last hour have a label, and none has another value for it.
  boolean haveOnly(Labels label, long at) throws SourceException {
    boolean isFound = false;
    for (Series series : targets) {
      String value = series.labels().get(label.name(0));
      boolean isSame = value.equals(label.value(0));
      if (!value.isEmpty() && !(isSame && isFound) && isLive(series, at - REMEMBERED, at)) {
        if (!isSame) {
          return false;
        }
        isFound = true;
      }
    }
    return isFound;
  }

  private static boolean isPod(Labels target) {
    return target.has("pod") || target.has("endpoint");
  }

  /// The labels of a target that may be its server's.
  static Labels ofServer(Labels target) {
    Labels others = target.without(IDENTITY);
    return isPod(target) ? others.without(KUBERNETES) : others;
  }

  private boolean isLive(Series series, long from, long to) throws SourceException {
    return hasSample(series, from, to) && !StaleMarker.is(samples.value(0));
  }

  private boolean hasSample(Series series, long from, long to) throws SourceException {
    samples.clear();
    series.last(from, to, samples);
    return samples.size() > 0;
  }
}
