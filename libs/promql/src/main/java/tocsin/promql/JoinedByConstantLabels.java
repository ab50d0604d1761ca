package tocsin.promql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.Rename;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Reads series that differ only in constant labels, or by a [Rename], as one.
///
/// If Prometheus sends what a rule here records too, the rule's series lacks the external labels,
/// and wins. Otherwise the series with more labels wins: its server has just got them. A series
/// with replaced labels is the past of the one with the new labels.
///
/// @param isRecorded whether a rule writes the metric of this name
public record JoinedByConstantLabels(
    SeriesSource stored, ConstantLabels constants, Predicate<String> isRecorded)
    implements SeriesSource {

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return new Joining(stored.prepare(matchers));
  }

  @Override
  public OptionalLong revision() {
    return stored.revision();
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return stored.oldestChange(revision, fromExclusive);
  }

  /// As a rule, all series of a selector have all constant labels, or none has any.
  private boolean areAlike(List<Series> selected) {
    Labels constant = constants.all();
    Labels first = constant.sharedWith(selected.getFirst().labels());
    return constants.renames().isEmpty()
        && selected.stream().allMatch(each -> constant.sharedWith(each.labels()).equals(first));
  }

  private Labels renamed(Series series) {
    return Rename.apply(constants.renames(), series.labels());
  }

  List<Series> join(List<Series> selected) {
    var groups = new LinkedHashMap<Labels, List<Series>>();
    for (Series series : selected) {
      groups
          .computeIfAbsent(renamed(series).minus(constants.all()), _ -> new ArrayList<>(2))
          .add(series);
    }
    return groups.values().stream()
        .map(this::joined)
        .sorted(Comparator.comparing(Series::labels))
        .toList();
  }

  private Series joined(List<Series> parts) {
    Comparator<Series> currentFirst =
        Comparator.comparing(each -> !renamed(each).equals(each.labels()));
    Comparator<Series> fewerLabels = Comparator.comparingInt(each -> each.labels().size());
    boolean recorded = isRecorded.test(parts.getFirst().labels().get(Labels.METRIC_NAME));
    parts.sort(currentFirst.thenComparing(recorded ? fewerLabels : fewerLabels.reversed()));
    Labels labels = renamed(parts.getFirst());
    return parts.size() == 1 && labels.equals(parts.getFirst().labels())
        ? parts.getFirst()
        : new JoinedSeries(labels, parts);
  }

  /// Serves one plan, and so one thread at a time.
  private final class Joining implements Selector {
    private final Selector selector;
    private Selection input = Selection.EMPTY;
    private Selection output = Selection.EMPTY;

    Joining(Selector selector) {
      this.selector = selector;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
    public Selection select(
        long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
        throws SourceException {
      Selection now = selector.select(fromExclusive, toInclusive, cancellationCheck);
      if (now != input) {
        cancellationCheck.spend(now.series().size());
        output =
            now.series().isEmpty() || areAlike(now.series())
                ? now
                : new Selection(join(now.series()), now.warnings());
        input = now;
      }
      return output;
    }

    @Override
    public boolean isOutdated() {
      return selector.isOutdated();
    }

    @Override
    public void close() {
      selector.close();
    }
  }
}
