package tocsin.promql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// Series without some labels, whose values are the same in all of them. Matchers still see those
/// labels.
public record HiddenLabels(SeriesSource labelled, List<String> hidden) implements SeriesSource {
  /// Whether an expression or template has a label's name as a word.
  public static boolean isNamed(String label, String text) {
    return text.contains(label)
        && Pattern.compile("(?<![\\w:])" + Pattern.quote(label) + "(?![\\w:])")
            .matcher(text)
            .find();
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return new Renaming(labelled.prepare(matchers), labels -> labels.without(hidden));
  }

  @Override
  public OptionalLong revision() {
    return labelled.revision();
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return labelled.oldestChange(revision, fromExclusive);
  }

  /// Keeps the identity of selections, on which the caches of rules depend. It keeps no labels,
  /// because each rule would then have its own copy of those of all its series.
  static final class Renaming implements DamageAwareSelector {
    /// The cost of one series, in samples read.
    private static final long SERIES = 30;

    private final Selector selector;
    private final UnaryOperator<Labels> change;
    private final ReentrantLock lock = new ReentrantLock();
    private Selection original = Selection.EMPTY;
    private Selection renamed = Selection.EMPTY;

    Renaming(Selector selector, UnaryOperator<Labels> change) {
      this.selector = selector;
      this.change = change;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
    public Selection select(
        long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
        throws SourceException {
      Selection found = selector.select(fromExclusive, toInclusive, cancellationCheck);
      lock.lock();
      try {
        if (found != original) {

          renamed = new Selection(inNewOrder(found.series(), cancellationCheck), found.warnings());
          original = found;
        }
        return renamed;
      } finally {
        lock.unlock();
      }
    }

    /// The order rarely changes. Checking that first needs the labels of only two series at a time.
    private List<Series> inNewOrder(List<Series> found, CancellationCheck cancellationCheck) {
      List<Series> series = found.stream().<Series>map(each -> new Renamed(each, change)).toList();
      Labels previous = Labels.EMPTY;
      for (Series each : series) {
        cancellationCheck.spend(SERIES);
        Labels labels = each.labels();
        if (labels.compareTo(previous) < 0) {
          return sorted(series, cancellationCheck);
        }
        previous = labels;
      }
      return series;
    }

    private static List<Series> sorted(List<Series> series, CancellationCheck cancellationCheck) {
      var labelled = new ArrayList<Map.Entry<Labels, Series>>(series.size());
      for (Series each : series) {
        cancellationCheck.spend(SERIES);
        labelled.add(Map.entry(each.labels(), each));
      }
      labelled.sort((a, b) -> {
        cancellationCheck.spend(SERIES);
        return a.getKey().compareTo(b.getKey());
      });
      return labelled.stream().map(Map.Entry::getValue).toList();
    }

    @Override
    public List<DamagedSeries> damaged(long fromExclusive, long toInclusive) {
      return DamageAwareSelector.damagedOf(selector, fromExclusive, toInclusive).stream()
          .map(each ->
              each.labels().isEmpty()
                  ? each
                  : new DamagedSeries(change.apply(each.labels()), each.since()))
          .toList();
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

  private record Renamed(Series series, UnaryOperator<Labels> change) implements Series {
    @Override
    public Labels labels() {
      return change.apply(series.labels());
    }

    @Override
    public Labels storedLabels() {
      return series.storedLabels();
    }

    @Override
    public boolean mayHold(long fromExclusive, long toInclusive) {
      return series.mayHold(fromExclusive, toInclusive);
    }

    @Override
    public void read(long fromExclusive, long toInclusive, SampleBuffer into)
        throws SourceException {
      series.read(fromExclusive, toInclusive, into);
    }

    @Override
    public void readAgain(long fromExclusive, long toInclusive, SampleBuffer into)
        throws SourceException {
      series.readAgain(fromExclusive, toInclusive, into);
    }

    @Override
    public void last(long fromExclusive, long toInclusive, SampleBuffer into)
        throws SourceException {
      series.last(fromExclusive, toInclusive, into);
    }
  }
}
