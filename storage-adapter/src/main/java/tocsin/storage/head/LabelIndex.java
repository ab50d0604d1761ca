package tocsin.storage.head;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.Footprint;
import tocsin.metering.CpuShares;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.LabelCounter;
import tocsin.storage.match.Search;
import tocsin.storage.match.SearchableIndex;
import tocsin.storage.match.ValueTest;

/// The inverted index of the head, which also interns label strings.
///
/// Series ids ascend and are not reused, so a cached selection needs to check only the series with
/// higher ids.
final class LabelIndex {
  private static final int PAGE = 4096;
  private static final int NAME_BYTES = 320;
  private static final int VALUE_BYTES = 88;

  /// The cost of comparing two label sets, in samples read.
  private static final long COMPARISON = 10;

  /// A smaller selection is sorted in no time.
  private static final int WORTH_REMEMBERING = 500;

  /// 4 MB of references.
  private static final int REMEMBERED_SERIES = 1_000_000;

  /// Dashboards repeat their selectors, and sorting is most of the cost of a search.
  private final Cache<List<Matcher>, Found> recent =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(REMEMBERED_SERIES)
          .weigher((List<Matcher> _, Found found) ->
              Math.max(found.series().size(), REMEMBERED_SERIES / 64))
          .build();

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final Map<String, LabelValues> names = new HashMap<>();
  private final RoaringBitmap all = new RoaringBitmap();
  private @Nullable MemSeries[] @Nullable [] pages = new MemSeries[16][];
  private int next = 1;
  private long drops;

  /// All values of one label.
  private static final class LabelValues {
    final String name;
    final Map<String, Postings> values = new HashMap<>();
    final RoaringBitmap series = new RoaringBitmap();

    LabelValues(String name) {
      this.name = name;
    }
  }

  /// The result of a search.
  ///
  /// @param next the next series id
  /// @param drops how often series were dropped
  record Found(List<MemSeries> series, int next, long drops) {}

  /// Adds a new series.
  ///
  /// @param created called before the series becomes visible
  MemSeries add(Labels labels, long hash, Consumer<MemSeries> created) {
    lock.writeLock().lock();
    try {
      return put(next, labels, hash, created);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /// Adds a series under its id from the WAL.
  MemSeries restore(int id, Labels labels, long hash) {
    lock.writeLock().lock();
    try {
      return put(id, labels, hash, _ -> {});
    } finally {
      lock.writeLock().unlock();
    }
  }

  private MemSeries put(int id, Labels labels, long hash, Consumer<MemSeries> created) {
    Labels shared = intern(labels);
    var series = new MemSeries(id, shared, hash);
    created.accept(series);
    for (int i = 0; i < shared.size(); i++) {
      LabelValues of = names.get(shared.name(i));
      Postings postings = of == null ? null : of.values.get(shared.value(i));
      if (of == null || postings == null) {
        throw new IllegalStateException("a label that was not interned");
      }
      postings.add(id);
      of.series.add(id);
    }
    all.add(id);
    page(id)[id % PAGE] = series;
    next = Math.max(next, id + 1);
    return series;
  }

  private @Nullable MemSeries[] page(int id) {
    int number = id / PAGE;
    if (number >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * pages.length));
    }
    @Nullable MemSeries[] page = pages[number];
    if (page == null) {
      page = new MemSeries[PAGE];
      pages[number] = page;
    }
    return page;
  }

  /// The bytes that the names and values which are new to the index will take.
  int newSymbolBytes(Labels labels) {
    lock.readLock().lock();
    try {
      int bytes = 0;
      for (int i = 0; i < labels.size(); i++) {
        LabelValues of = names.get(labels.name(i));
        if (of == null) {
          bytes += NAME_BYTES + Footprint.of(labels.name(i));
        }
        if (of == null || !of.values.containsKey(labels.value(i))) {
          bytes += VALUE_BYTES + Footprint.of(labels.value(i));
        }
      }
      return bytes;
    } finally {
      lock.readLock().unlock();
    }
  }

  /// Keeps the id of a series that was not loaded from being reused.
  void skip(int id) {
    lock.writeLock().lock();
    try {
      next = Math.max(next, id + 1);
    } finally {
      lock.writeLock().unlock();
    }
  }

  private Labels intern(Labels labels) {
    String[] pairs = new String[2 * labels.size()];
    for (int i = 0; i < labels.size(); i++) {
      LabelValues of = names.computeIfAbsent(labels.name(i), LabelValues::new);
      pairs[2 * i] = of.name;
      pairs[2 * i + 1] = of.values.computeIfAbsent(labels.value(i), Postings::new).value;
    }
    return Labels.ofSorted(pairs);
  }

  @Nullable MemSeries series(int id) {
    lock.readLock().lock();
    try {
      return at(id);
    } finally {
      lock.readLock().unlock();
    }
  }

  private @Nullable MemSeries at(int id) {
    int number = id / PAGE;
    @Nullable MemSeries[] page = id < 0 || number >= pages.length ? null : pages[number];
    return page == null ? null : page[id % PAGE];
  }

  /// The series that pass all tests, sorted by labels.
  ///
  /// @param previous an earlier result, whose order saves sorting the series that remain
  Found find(List<ValueTest> tests, List<MemSeries> previous, CancellationCheck cancellationCheck) {
    Candidates candidates =
        CpuShares.run(Optional.empty(), () -> search(tests, previous, cancellationCheck));
    if (!candidates.sorted()) {
      candidates
          .found()
          .series()
          .sort((a, b) -> {
            cancellationCheck.spend(COMPARISON);
            return a.labels().compareTo(b.labels());
          });
    }
    return candidates.found();
  }

  /// An earlier selection, which may lack the newest series.
  @Nullable Found recent(List<Matcher> matchers) {
    return recent.getIfPresent(matchers);
  }

  void remember(List<Matcher> matchers, Found found) {
    if (found.series().size() < WORTH_REMEMBERING) {
      return;
    }
    lock.readLock().lock();
    try {
      // It must not keep dropped series in memory.
      if (found.drops() == drops) {
        recent.put(matchers, found);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  private record Candidates(Found found, boolean sorted) {}

  private Candidates search(
      List<ValueTest> tests, List<MemSeries> previous, CancellationCheck cancellationCheck) {
    lock.readLock().lock();
    try {
      RoaringBitmap ids = Search.matching(new Searchable(), tests, cancellationCheck);
      var series = new ArrayList<MemSeries>(ids.getCardinality());
      for (MemSeries known : previous) {
        cancellationCheck.spend(1);
        if (known.equals(at(known.id()))) {
          series.add(known);
        }
      }
      boolean sorted = series.size() == ids.getCardinality();
      if (!sorted) {
        series.forEach(known -> ids.remove(known.id()));
        collect(ids, series, cancellationCheck);
      }
      return new Candidates(new Found(series, next, drops), sorted);
    } finally {
      lock.readLock().unlock();
    }
  }

  private void collect(
      RoaringBitmap ids, List<MemSeries> into, CancellationCheck cancellationCheck) {
    for (IntIterator each = ids.getIntIterator(); each.hasNext(); ) {
      cancellationCheck.spend(1);
      MemSeries one = at(each.next());
      if (one != null) {
        into.add(one);
      }
    }
  }

  /// New series, and the next series id.
  record Created(MemSeries[] series, int next) {}

  /// The series with ids from `from` on, or null if there are more than `limit`.
  @Nullable Created createdSince(int from, int limit) {
    lock.readLock().lock();
    try {
      if (next - from > limit) {
        return null;
      }
      MemSeries[] created = new MemSeries[next - from];
      int count = 0;
      for (int id = from; id < next; id++) {
        MemSeries one = at(id);
        if (one != null) {
          created[count++] = one;
        }
      }
      return new Created(Arrays.copyOf(created, count), next);
    } finally {
      lock.readLock().unlock();
    }
  }

  int next() {
    lock.readLock().lock();
    try {
      return next;
    } finally {
      lock.readLock().unlock();
    }
  }

  long drops() {
    lock.readLock().lock();
    try {
      return drops;
    } finally {
      lock.readLock().unlock();
    }
  }

  /// Requires the read lock.
  private final class Searchable implements SearchableIndex {
    @Override
    public RoaringBitmap all() {
      return all;
    }

    @Override
    public RoaringBitmap having(String name) {
      LabelValues of = names.get(name);
      return of == null ? new RoaringBitmap() : of.series;
    }

    @Override
    public int valuesToTest(String name) {
      LabelValues of = names.get(name);
      return of == null ? 0 : of.values.size();
    }

    @Override
    public String value(int series, String name) {
      MemSeries found = at(series);
      return found == null ? "" : found.labels().get(name);
    }

    @Override
    public void addNamed(ValueTest test, RoaringBitmap into, CancellationCheck cancellationCheck) {
      LabelValues of = names.get(test.name());
      Set<String> words = test.words();
      if (of == null) {
        return;
      }
      if (words != null) {
        for (String word : words) {
          cancellationCheck.spend(ValueTest.WORK);
          Postings postings = of.values.get(word);
          if (postings != null) {
            postings.addTo(into);
          }
        }
        return;
      }
      for (Postings postings : of.values.values()) {
        cancellationCheck.spend(ValueTest.WORK);
        if (test.names(postings.value)) {
          postings.addTo(into);
        }
      }
    }
  }

  /// Removes series.
  void drop(Collection<MemSeries> gone) {
    var ids = new RoaringBitmap();
    gone.forEach(series -> ids.add(series.id()));
    lock.writeLock().lock();
    try {
      drops++;
      recent.invalidateAll();
      all.andNot(ids);
      for (Iterator<LabelValues> each = names.values().iterator(); each.hasNext(); ) {
        LabelValues of = each.next();
        if (RoaringBitmap.intersects(of.series, ids)) {
          of.series.andNot(ids);
          of.values.values().removeIf(postings -> !postings.remove(ids));
        }
        if (of.values.isEmpty()) {
          each.remove();
        }
      }
      for (MemSeries series : gone) {
        page(series.id())[series.id() % PAGE] = null;
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  /// The names of all labels.
  Set<String> names() {
    lock.readLock().lock();
    try {
      return new HashSet<>(names.keySet());
    } finally {
      lock.readLock().unlock();
    }
  }

  boolean hasName(String name) {
    lock.readLock().lock();
    try {
      return names.containsKey(name);
    } finally {
      lock.readLock().unlock();
    }
  }

  /// The values of a label.
  Set<String> values(String name) {
    lock.readLock().lock();
    try {
      LabelValues of = names.get(name);
      return of == null ? Set.of() : new HashSet<>(of.values.keySet());
    } finally {
      lock.readLock().unlock();
    }
  }

  /// The number of series that pass all tests.
  int count(List<ValueTest> tests) {
    lock.readLock().lock();
    try {
      return Search.matching(new Searchable(), tests, CancellationCheck.ENDLESS).getCardinality();
    } finally {
      lock.readLock().unlock();
    }
  }

  /// Counts the series that pass all tests by each of their labels, and returns their number.
  int count(List<ValueTest> tests, LabelCounter counter) {
    lock.readLock().lock();
    try {
      RoaringBitmap ids = Search.matching(new Searchable(), tests, CancellationCheck.ENDLESS);
      for (LabelValues of : names.values()) {
        for (Postings postings : of.values.values()) {
          int series = tests.isEmpty() ? postings.size() : postings.sizeAmong(ids);
          if (series > 0) {
            counter.count(of.name, postings.value, series);
          }
        }
      }
      return ids.getCardinality();
    } finally {
      lock.readLock().unlock();
    }
  }

  /// The number of series with a label value.
  int count(String name, String value) {
    lock.readLock().lock();
    try {
      LabelValues of = names.get(name);
      Postings postings = of == null ? null : of.values.get(value);
      return postings == null ? 0 : postings.size();
    } finally {
      lock.readLock().unlock();
    }
  }

  int size() {
    lock.readLock().lock();
    try {
      return all.getCardinality();
    } finally {
      lock.readLock().unlock();
    }
  }
}
