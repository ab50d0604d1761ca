package tocsin.storage.local;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.DamageAwareSelector;
import tocsin.promql.JoinedSeries;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.storage.ha.DefaultReplicaLabels;

/// Reads the series that were stored with a default replica label as the past of the series without
/// it.
///
/// Stale markers would end the old series for instant selectors only. A range selector would see
/// the old series fade and the new one grow, so that `rate` is too low in both, and joins find
/// duplicates. Here all series lose the label at one instant, and keep their history.
final class ReplicaJoin implements DamageAwareSelector {
  /// The cost of joining one series, in samples read.
  private static final long SERIES_COST = 30;

  private final ReentrantLock lock = new ReentrantLock();
  private final DamageAwareSelector stored;
  private final Rule rule;
  private final Predicate<String> isStoredLabel;

  /// The last selection of the store, and what was made of it.
  private Selection input = Selection.EMPTY;

  private Selection output = Selection.EMPTY;
  private boolean hasReplicas;
  private boolean joinedAll;
  private Map<Labels, JoinedSeries> joined = Map.of();

  /// Which series to join.
  ///
  /// @param isInEffect whether ingestion removes the labels. If not, only series that a peer has
  ///   already written without them are joined
  record Rule(DefaultReplicaLabels labels, BooleanSupplier isInEffect) {
    static final Rule NONE = new Rule(new DefaultReplicaLabels(List.of()), () -> false);

    /// A selector that asks for a replica gets the series as they were stored.
    boolean appliesTo(List<Matcher> matchers) {
      return !labels.names().isEmpty()
          && matchers.stream()
              .noneMatch(each -> labels.names().contains(each.name()) && !each.matches(""));
    }
  }

  /// @param isStoredLabel whether any series of the store has a label of this name
  ReplicaJoin(DamageAwareSelector stored, Rule rule, Predicate<String> isStoredLabel) {
    this.stored = stored;
    this.rule = rule;
    this.isStoredLabel = isStoredLabel;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
  public Selection select(long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
      throws SourceException {
    lock.lock();
    try {
      Selection now = stored.select(fromExclusive, toInclusive, cancellationCheck);
      boolean changed = now != input;
      boolean replicas = changed ? containsReplicas(now) : hasReplicas;
      boolean all = replicas && rule.isInEffect().getAsBoolean();
      if (!replicas) {
        output = now;
        joined = Map.of();
      } else if (changed || all != joinedAll) {
        cancellationCheck.spend(SERIES_COST * now.series().size());
        output = new Selection(join(now.series(), all), now.warnings());
      }
      input = now;
      hasReplicas = replicas;
      joinedAll = all;
      return output;
    } finally {
      lock.unlock();
    }
  }

  /// Most stores have none, which their index shows without a look at each series.
  private boolean containsReplicas(Selection selection) {
    return rule.labels().names().stream().anyMatch(isStoredLabel)
        && selection.series().stream().anyMatch(this::isOfReplica);
  }

  /// An alert keeps the labels that it was first sent with, and its series must have them too.
  private boolean isOfReplica(Series series) {
    Labels labels = series.labels();
    if (!rule.labels().areIn(labels)) {
      return false;
    }
    String name = labels.get(Labels.METRIC_NAME);
    return !name.equals("ALERTS") && !name.equals("ALERTS_FOR_STATE");
  }

  private List<Series> join(List<Series> selected, boolean all) {
    var groups = new HashMap<Labels, List<Series>>();
    for (Series series : selected) {
      Labels labels =
          isOfReplica(series) ? rule.labels().removeFrom(series.labels()) : series.labels();
      List<Series> parts = groups.computeIfAbsent(labels, _ -> new ArrayList<>(2));
      parts.add(labels.equals(series.labels()) ? 0 : parts.size(), series);
    }
    var result = new ArrayList<Series>(groups.size());
    var next = new HashMap<Labels, JoinedSeries>();
    groups.forEach((labels, parts) -> {
      boolean continues = parts.getFirst().labels().equals(labels);
      if (continues ? parts.size() == 1 : !all) {
        result.addAll(parts);
        return;
      }
      JoinedSeries known = joined.get(labels);
      JoinedSeries series =
          known != null && known.parts().equals(parts) ? known : new JoinedSeries(labels, parts);
      next.put(labels, series);
      result.add(series);
    });
    joined = next;
    result.sort(Comparator.comparing(Series::labels));
    return List.copyOf(result);
  }

  @Override
  public List<DamagedSeries> damaged(long fromExclusive, long toInclusive) {
    return stored.damaged(fromExclusive, toInclusive);
  }

  @Override
  public boolean isOutdated() {
    return stored.isOutdated();
  }

  @Override
  public void close() {
    stored.close();
  }
}
