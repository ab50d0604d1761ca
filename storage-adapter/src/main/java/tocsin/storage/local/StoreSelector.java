package tocsin.storage.local;

import org.jspecify.annotations.Nullable;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.Patience;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Selector;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockSeries;
import tocsin.storage.head.HeadSelector;
import tocsin.storage.head.MemSeries;
import tocsin.storage.match.ValueTest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/// A cached selection over the head and the blocks. It returns the same instance while the matching
/// head series and the overlapping blocks are unchanged.
final class StoreSelector implements Selector {
    /// The cost of one selected series, in samples read.
    private static final long SERIES = 30;

    private static final long MERGED_BYTES = 160;

    private final ReentrantLock lock = new ReentrantLock();
    private final HeadSelector head;
    private final Blocks blocks;
    private final List<ValueTest> tests;

    private @Nullable List<MemSeries> headOnly;
    private Selection headSelection = Selection.EMPTY;

    private @Nullable List<MemSeries> mergedHead;
    private List<Block> mergedBlocks = List.of();
    private Selection mergedSelection = Selection.EMPTY;
    private Map<Labels, MergedSeries> known = Map.of();
    private Map<Block, List<BlockSeries>> found = new HashMap<>();

    StoreSelector(HeadSelector head, Blocks blocks, List<Matcher> matchers) {
        this.head = head;
        this.blocks = blocks;
        this.tests = matchers.stream().map(ValueTest::new).toList();
    }

    @Override
    public Selection select(long fromExclusive, long toInclusive, Patience patience)
            throws SourceException {
        lock.lock();
        try {
            List<Block> touched = blocks.overlapping(fromExclusive, toInclusive);
            List<MemSeries> live = head.series(patience);
            return touched.isEmpty() ? headOnly(live) : merged(live, touched, patience);
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same list.
    private Selection headOnly(List<MemSeries> live) {
        if (live != headOnly) {
            headOnly = live;
            headSelection = new Selection(Collections.unmodifiableList(live), List.of());
        }
        return headSelection;
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same list.
    private Selection merged(List<MemSeries> live, List<Block> touched, Patience patience)
            throws SourceException {
        if (live == mergedHead && touched.equals(mergedBlocks)) {
            return mergedSelection;
        }
        var searched = new HashMap<Block, List<BlockSeries>>();
        var places = new ArrayList<List<? extends Series>>();
        for (Block block : touched) {
            List<BlockSeries> of = found.get(block);
            of = of == null ? search(block, patience) : of;
            searched.put(block, of);
            places.add(of);
        }
        places.add(live);
        patience.reserve(MERGED_BYTES * places.stream().mapToLong(List::size).max().orElse(0));
        List<SeriesJoin.Joined> joined = SeriesJoin.join(places, patience);
        var series = new ArrayList<MergedSeries>(joined.size());
        Map<Labels, MergedSeries> next = HashMap.newHashMap(joined.size());
        for (SeriesJoin.Joined one : joined) {
            patience.spend(SERIES);
            MergedSeries before = known.get(one.labels());
            MergedSeries same = before == null ? new MergedSeries(one.labels()) : before;
            next.put(one.labels(), same);
            series.add(same);
        }
        // Existing series are modified only now, when nothing can fail any more.
        for (int i = 0; i < joined.size(); i++) {
            series.get(i).parts(joined.get(i).parts());
        }
        known = next;
        found = searched;
        mergedHead = live;
        mergedBlocks = touched;
        mergedSelection = new Selection(Collections.unmodifiableList(series), List.of());
        return mergedSelection;
    }

    private List<BlockSeries> search(Block block, Patience patience) throws SourceException {
        try {
            return block.find(tests, patience);
        } catch (IOException e) {
            throw new SourceException(
                    "block " + block.meta().ulid() + " cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {}
}
