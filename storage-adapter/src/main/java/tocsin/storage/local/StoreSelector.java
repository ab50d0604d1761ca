package tocsin.storage.local;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.DamageAwareSelector;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockSeries;
import tocsin.storage.head.Head;
import tocsin.storage.head.HeadSelector;
import tocsin.storage.head.MemSeries;
import tocsin.storage.match.ValueTest;

/// A cached selection over the head and the blocks. It returns the same instance while the matching
/// head series and the overlapping blocks are unchanged.
final class StoreSelector implements DamageAwareSelector {
  /// The cost of one selected series, in samples read.
  private static final long SERIES = 30;

  private static final long MERGED_BYTES = 160;

  private final ReentrantLock lock = new ReentrantLock();
  private final Head store;
  private final HeadSelector head;
  private final Blocks blocks;
  private final List<ValueTest> tests;

  /// The last selection, and what it was made of.
  private Selection selection = Selection.EMPTY;

  private @Nullable List<MemSeries> live;
  private List<Block> touched = List.of();
  private Map<Block, List<BlockSeries>> found = Map.of();
  private List<SeriesJoin.Joined> inBlocks = List.of();
  private List<MergedSeries> merged = List.of();
  private volatile long moves;
  private volatile long from = Long.MAX_VALUE;

  StoreSelector(Head head, Blocks blocks, List<Matcher> matchers) {
    this.store = head;
    this.head = head.select(matchers);
    this.blocks = blocks;
    this.tests = matchers.stream().map(ValueTest::new).toList();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same list.
  public Selection select(long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
      throws SourceException {
    lock.lock();
    try {
      moves = store.moves();
      from = fromExclusive;
      List<Block> overlapping = blocks.overlapping(fromExclusive, toInclusive);
      List<MemSeries> inHead = head.series(cancellationCheck);
      if (!overlapping.equals(touched)) {
        join(overlapping, inHead, cancellationCheck);
        live = null;
      }
      if (inHead != live) {
        merged = touched.isEmpty() ? List.of() : merge(inHead, cancellationCheck);
        List<? extends Series> series = touched.isEmpty() ? inHead : merged;
        selection = new Selection(Collections.unmodifiableList(series), List.of());
        live = inHead;
      }
      return selection;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public List<DamagedSeries> damaged(long fromExclusive, long toInclusive) {
    var all = new ArrayList<DamagedSeries>();
    for (BlockDamage damage : blocks.damaged()) {
      if (damage.maxTime() - 1 > fromExclusive && damage.minTime() <= toInclusive) {
        blocks
            .named(damage.block())
            .map(block -> block.damagedSeries(tests, fromExclusive, toInclusive))
            .orElse(Set.of(Labels.EMPTY))
            .forEach(labels -> all.add(new DamagedSeries(labels, damage.foundAt())));
      }
    }
    return all;
  }

  @Override
  public boolean isOutdated() {
    return moves != store.moves() && from < store.bounds().notBefore();
  }

  /// Searches the blocks that are new, and groups the series of all by their labels.
  private void join(
      List<Block> overlapping, List<MemSeries> inHead, CancellationCheck cancellationCheck)
      throws SourceException {
    var labels = new HashMap<Labels, Labels>();
    if (!found.keySet().containsAll(overlapping)) {
      cancellationCheck.spend(SERIES * (inBlocks.size() + inHead.size()));
      inBlocks.forEach(each -> labels.put(each.labels(), each.labels()));
      inHead.forEach(each -> labels.put(each.labels(), each.labels()));
    }
    var searched = new HashMap<Block, List<BlockSeries>>();
    var lists = new ArrayList<List<BlockSeries>>();
    for (Block block : overlapping) {
      List<BlockSeries> of = found.get(block);
      of = of == null ? search(block, labels, cancellationCheck) : of;
      searched.put(block, of);
      lists.add(of);
    }
    inBlocks = SeriesJoin.join(lists, cancellationCheck);
    found = searched;
    touched = overlapping;
  }

  /// Pairs the series of the blocks with those of the head. All three lists are sorted by labels.
  private List<MergedSeries> merge(List<MemSeries> inHead, CancellationCheck cancellationCheck) {
    int most = Math.max(inBlocks.size(), inHead.size());
    cancellationCheck.reserve(MERGED_BYTES * most);
    // Existing series are modified below, so nothing may fail after this.
    cancellationCheck.spend(SERIES * most);
    var all = new ArrayList<MergedSeries>(most);
    for (int old = 0, young = 0, known = 0; old < inBlocks.size() || young < inHead.size(); ) {
      int order =
          old == inBlocks.size()
              ? 1
              : young == inHead.size()
                  ? -1
                  : compare(inBlocks.get(old).labels(), inHead.get(young).labels());
      Labels labels = order < 0 ? inBlocks.get(old).labels() : inHead.get(young).labels();
      while (known < merged.size() && compare(merged.get(known).labels(), labels) < 0) {
        known++;
      }
      boolean exists = known < merged.size() && merged.get(known).labels().equals(labels);
      MergedSeries series = exists ? merged.get(known++) : new MergedSeries(labels);
      series.parts(
          order <= 0 ? inBlocks.get(old++).parts() : List.of(),
          order >= 0 ? inHead.get(young++) : null);
      all.add(series);
    }
    return all;
  }

  private static int compare(Labels a, Labels b) {
    return a.equals(b) ? 0 : a.compareTo(b);
  }

  private List<BlockSeries> search(
      Block block, Map<Labels, Labels> labels, CancellationCheck cancellationCheck)
      throws SourceException {
    try {
      return block.find(tests, cancellationCheck, labels);
    } catch (IOException e) {
      throw new SourceException(
          "block " + block.meta().ulid() + " cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {}
}
