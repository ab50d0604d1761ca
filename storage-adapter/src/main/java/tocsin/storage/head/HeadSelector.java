package tocsin.storage.head;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.storage.match.ValueTest;

/// A cached selection of head series. It checks only the series created or dropped since the last
/// call.
public final class HeadSelector {
  /// With more new series than this, a new index lookup is cheaper than testing each.
  private static final int MAX_NEW_SERIES = 1000;

  private final ReentrantLock lock = new ReentrantLock();
  private final LabelIndex index;
  private final List<Matcher> matchers;
  private final List<ValueTest> tests;
  private @Nullable List<MemSeries> current;
  private int seen;
  private long drops;

  HeadSelector(LabelIndex index, List<Matcher> matchers) {
    this.index = index;
    this.matchers = List.copyOf(matchers);
    this.tests = matchers.stream().map(ValueTest::new).toList();
  }

  /// Returns the matching series in label order; the same list instance while they are unchanged.
  public List<MemSeries> series(CancellationCheck cancellationCheck) {
    lock.lock();
    try {
      List<MemSeries> before = current;
      List<MemSeries> now =
          before == null ? first(cancellationCheck) : refreshed(before, cancellationCheck);
      current = now;
      return now;
    } finally {
      lock.unlock();
    }
  }

  private List<MemSeries> first(CancellationCheck cancellationCheck) {
    LabelIndex.Found recent = index.recent(matchers);
    List<MemSeries> series;
    if (recent == null) {
      series = searched(List.of(), cancellationCheck);
    } else {
      cancellationCheck.spend(recent.series().size());
      seen = recent.next();
      drops = recent.drops();
      series = refreshed(recent.series(), cancellationCheck);
    }
    index.remember(matchers, new LabelIndex.Found(series, seen, drops));
    return series;
  }

  private List<MemSeries> searched(List<MemSeries> before, CancellationCheck cancellationCheck) {
    LabelIndex.Found found = index.find(tests, before, cancellationCheck);
    seen = found.next();
    drops = found.drops();
    return before.equals(found.series()) ? before : Collections.unmodifiableList(found.series());
  }

  private List<MemSeries> refreshed(List<MemSeries> before, CancellationCheck cancellationCheck) {
    if (drops != index.drops()) {
      return searched(before, cancellationCheck);
    }
    if (seen == index.next()) {
      return before;
    }
    LabelIndex.Created created = index.createdSince(seen, MAX_NEW_SERIES);
    if (created == null) {
      return searched(before, cancellationCheck);
    }
    MemSeries[] fitting =
        Arrays.stream(created.series())
            .filter(series -> ValueTest.pass(tests, series.labels()))
            .toArray(MemSeries[]::new);
    seen = created.next();
    return fitting.length == 0 ? before : joined(before, fitting);
  }

  private static List<MemSeries> joined(List<MemSeries> before, MemSeries[] created) {
    MemSeries[] all = before.toArray(new MemSeries[before.size() + created.length]);
    System.arraycopy(created, 0, all, before.size(), created.length);
    Arrays.sort(all, Comparator.comparing(MemSeries::labels));
    return Collections.unmodifiableList(Arrays.asList(all));
  }
}
