package tocsin.promql;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ast.Expr;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// The series of one source as its server has them: without the labels that remote write added, and
/// with its [ExporterLabels].
public final class SourceSeries implements SeriesSource {
  private final SeriesSource all;
  private final Labels source;
  private final ExporterLabels.Lookup lookup;

  public SourceSeries(SeriesSource all, Labels source) {
    this.all = all;
    this.source = source;
    this.lookup = AttributedSeries.lookupOf(all);
  }

  /// Selects the stored series that have these labels.
  public static List<Matcher> matchersOf(Labels labels) {
    var matchers = new ArrayList<Matcher>();
    labels.forEachLabel(
        (name, value) -> matchers.add(Matcher.promql(MatchType.EQUAL, name, value)));
    return matchers;
  }

  /// Whether a series has all labels of a source.
  public static boolean hasLabels(Labels series, Labels source) {
    for (int i = 0; i < source.size(); i++) {
      if (!series.get(source.name(i)).equals(source.value(i))) {
        return false;
      }
    }
    return true;
  }

  public Labels source() {
    return source;
  }

  public ExporterLabels.Lookup lookup() {
    return lookup;
  }

  /// Whether a selector of the source's rules reads a stored series.
  public boolean selects(List<Matcher> selector, Labels stored) {
    return (hasLabels(stored, source) || lookup.exporterLabels(source).contains(stored))
        && Matcher.all(selector, asInServer(stored));
  }

  private Labels asInServer(Labels stored) {
    return stored.filter(name -> !source.has(name) || !source.get(name).equals(stored.get(name)));
  }

  /// An expression that selects much the same among all stored series, for links.
  public Expr overAllSeries(Expr expr) {
    Expr confined = expr;
    for (int i = 0; i < source.size(); i++) {
      confined = ScopedSelectors.forSource(confined, Scope.of(source.name(i), source.value(i)));
    }
    return confined;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return new HiddenLabels.Renaming(new Stored(matchers), this::asInServer);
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

  /// Selects the stored series, in no particular order.
  private final class Stored implements DamageAwareSelector {
    private final ReentrantLock lock = new ReentrantLock();
    private final List<Matcher> matchers;

    /// Null if a matcher requires a label that only exporters can have set.
    private final @Nullable Selector labelled;

    private volatile @Nullable Selector exported;
    private ExporterLabels exporters = ExporterLabels.NONE;
    private @Nullable Selection lastLabelled;
    private @Nullable Selection lastExported;
    private Selection both = Selection.EMPTY;

    Stored(List<Matcher> matchers) {
      this.matchers = matchers;
      this.labelled =
          matchers.stream().allMatch(each -> !source.has(each.name()) || each.matches(""))
              ? prepareWith(matchersOf(source).stream())
              : null;
    }

    private Selector prepareWith(Stream<Matcher> onSource) {
      return all.prepare(
          Stream.concat(matchers.stream().filter(each -> !source.has(each.name())), onSource)
              .toList());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // What is unchanged is the same instance.
    public Selection select(
        long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
        throws SourceException {
      Selection own =
          labelled == null
              ? Selection.EMPTY
              : labelled.select(fromExclusive, toInclusive, cancellationCheck);
      lock.lock();
      try {
        ExporterLabels now = lookup.exporterLabels(source);
        if (now != exporters) {
          close(exported);
          exported = now.targets().isEmpty() ? null : prepareWith(now.matchers());
          exporters = now;
          lastExported = null;
        }
        Selector others = exported;
        if (others == null) {
          return own;
        }
        Selection found = others.select(fromExclusive, toInclusive, cancellationCheck);
        if (own != lastLabelled || found != lastExported) {
          Stream<Series> added =
              found.series().stream()
                  .filter(each ->
                      now.contains(each.labels())
                          && Matcher.all(matchers, asInServer(each.labels())));
          both =
              new Selection(Stream.concat(own.series().stream(), added).toList(), own.warnings());
          lastLabelled = own;
          lastExported = found;
        }
        return both;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public List<DamagedSeries> damaged(long fromExclusive, long toInclusive) {
      var damaged =
          new ArrayList<>(DamageAwareSelector.damagedOf(labelled, fromExclusive, toInclusive));
      ExporterLabels now = lookup.exporterLabels(source);
      if (!now.targets().isEmpty()) {
        try (Selector others = prepareWith(now.matchers())) {
          DamageAwareSelector.damagedOf(others, fromExclusive, toInclusive).stream()
              .filter(each -> each.labels().isEmpty() || selects(matchers, each.labels()))
              .forEach(damaged::add);
        }
      }
      return damaged;
    }

    @Override
    public boolean isOutdated() {
      Selector others = exported;
      return (labelled != null && labelled.isOutdated()) || (others != null && others.isOutdated());
    }

    @Override
    public void close() {
      close(labelled);
      close(exported);
    }

    private static void close(@Nullable Selector selector) {
      if (selector != null) {
        selector.close();
      }
    }
  }
}
