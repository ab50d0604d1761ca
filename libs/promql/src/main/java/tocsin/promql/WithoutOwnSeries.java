package tocsin.promql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// The embedded store as rules see it: the metrics that members store about themselves are there
/// only for a selector that asks for them. So `count(up)` and `absent(up)` give what they gave in
/// Prometheus.
///
/// A selector asks if it names the job, as `job=~"tocsin|x"` does and `job!=""` does not, or one
/// instance, or any metric but `up`. Nearly every selector does, and gets the store's own selector.
///
/// What a Prometheus has scraped from a member is that server's, even under the same job.
public record WithoutOwnSeries(SeriesSource all) implements SeriesSource {
  /// The job of a member's own series.
  public static final String JOB = "tocsin";

  private static final String UP = "up";

  /// A matcher that accepts this value does not name the values that it wants.
  private static final String ANY_VALUE = "AnyOtherValue";

  /// The series that a scraper adds to each target. A member writes only `up`.
  private static final List<Matcher> TARGETS =
      List.of(
          Matcher.promql(MatchType.MATCHES, Labels.METRIC_NAME, "up|scrape_duration_seconds"),
          Matcher.equal("job", JOB));

  /// Whether an `up` looks like that of a member's scrape of itself, which has no further label.
  public static boolean isOwnUp(Labels series) {
    return series.size() == 3
        && series.get(Labels.METRIC_NAME).equals(UP)
        && series.has("instance")
        && series.get("job").equals(JOB);
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    boolean namesMetrics = false;
    boolean mayReadOwnUp = true;
    for (Matcher matcher : matchers) {
      switch (matcher.name()) {
        case "job" -> {
          if (!matcher.matches(JOB) || !matcher.matches(ANY_VALUE)) {
            return all.prepare(matchers);
          }
        }
        case "instance" -> {
          if (matcher.type() == MatchType.EQUAL) {
            return all.prepare(matchers);
          }
        }
        case Labels.METRIC_NAME -> {
          namesMetrics |= !matcher.matches(ANY_VALUE);
          mayReadOwnUp &= matcher.matches(UP);
        }
        default -> mayReadOwnUp &= matcher.matches("");
      }
    }
    return namesMetrics && !mayReadOwnUp
        ? all.prepare(matchers)
        : new Filter(all.prepare(matchers), all.prepare(TARGETS), namesMetrics);
  }

  @Override
  public Optional<Set<String>> names(long fromExclusive, long toInclusive) throws SourceException {
    return all.names(fromExclusive, toInclusive);
  }

  @Override
  public Optional<Set<String>> values(String name, long fromExclusive, long toInclusive)
      throws SourceException {
    return all.values(name, fromExclusive, toInclusive);
  }

  @Override
  public void watch(ArrivalListener listener) {
    all.watch(listener);
  }

  @Override
  public long oldestUnwatched() {
    return all.oldestUnwatched();
  }

  @Override
  public OptionalLong revision() {
    return all.revision();
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return all.oldestChange(revision, fromExclusive);
  }

  /// Keeps the identity of selections and series, on which the caches of rules depend.
  private static final class Filter implements DamageAwareSelector {
    private final Selector selector;
    private final Selector targets;
    private final boolean hidesOnlyUp;
    private final ReentrantLock lock = new ReentrantLock();
    private final SampleBuffer last = new SampleBuffer();
    private Selection original = Selection.EMPTY;
    private List<Labels> scraped = List.of();
    private Selection filtered = Selection.EMPTY;

    Filter(Selector selector, Selector targets, boolean hidesOnlyUp) {
      this.selector = selector;
      this.targets = targets;
      this.hidesOnlyUp = hidesOnlyUp;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
    public Selection select(
        long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
        throws SourceException {
      Selection found = selector.select(fromExclusive, toInclusive, cancellationCheck);
      Selection ofJob = targets.select(fromExclusive, toInclusive, cancellationCheck);
      lock.lock();
      try {
        List<Labels> now = scrapedTargets(ofJob, fromExclusive, toInclusive);
        if (found != original || !now.equals(scraped)) {
          List<Series> visible =
              found.series().stream().filter(each -> !isHidden(each.labels(), now)).toList();
          filtered =
              visible.size() == found.series().size()
                  ? found
                  : new Selection(visible, found.warnings());
          original = found;
          scraped = now;
        }
        return filtered;
      } finally {
        lock.unlock();
      }
    }

    /// The labels of the members as a scraper's targets. A scraper may send an `up` that looks like
    /// a member's own and nothing else, but a member's own is never 0.
    private List<Labels> scrapedTargets(Selection ofJob, long from, long to)
        throws SourceException {
      var found = new ArrayList<Labels>(0);
      for (Series series : ofJob.series()) {
        if (!isOwnUp(series.labels()) || isDown(series, from, to)) {
          found.add(series.labels().without(List.of(Labels.METRIC_NAME)));
        }
      }
      return found;
    }

    private boolean isDown(Series up, long from, long to) throws SourceException {
      last.clear();
      up.last(from, to, last);
      return last.size() > 0 && last.value(0) == 0;
    }

    private boolean isHidden(Labels series, List<Labels> scrapedTargets) {
      return series.get("job").equals(JOB)
          && (!hidesOnlyUp || isOwnUp(series))
          && scrapedTargets.stream().noneMatch(target -> SourceSeries.hasLabels(series, target));
    }

    @Override
    public List<DamagedSeries> damaged(long fromExclusive, long toInclusive) {
      return DamageAwareSelector.damagedOf(selector, fromExclusive, toInclusive);
    }

    @Override
    public boolean isOutdated() {
      return selector.isOutdated();
    }

    @Override
    public void close() {
      selector.close();
      targets.close();
    }
  }
}
