package tocsin.storage.block;

import org.roaringbitmap.IntIterator;

import tocsin.labels.Labels;
import tocsin.memory.Footprint;
import tocsin.promql.source.Patience;
import tocsin.storage.block.IndexWriter.ChunkRef;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.Encoding;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.match.Search;
import tocsin.storage.match.ValueTest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/// A block open for reading. It needs no closing: its files are unmapped when it is garbage
/// collected.
public final class Block {
    private static final long LARGEST_CHUNK = 64 << 20;

    /// The cost of reading one index entry, in samples read.
    private static final long SERIES = 200;

    private static final long SERIES_BYTES = 56;
    private static final long LABEL_SET_BYTES = 80;
    private static final long LABEL_BYTES = 40;

    private final Path folder;
    private volatile BlockMeta meta;
    private final BlockIndex index;
    private volatile Tombstones tombstones;
    private final List<Mapped> chunkFiles = new ArrayList<>();
    private final long bytes;

    private Block(Path folder) throws IOException {
        this.folder = folder;
        this.meta = BlockMeta.read(folder);
        this.index = new BlockIndex(folder);
        this.tombstones = Tombstones.read(folder);
        Path chunks = folder.resolve("chunks");
        for (int number = 1; Files.exists(ChunkFiles.file(chunks, number)); number++) {
            var mapped = new Mapped(ChunkFiles.file(chunks, number));
            if (mapped.u32(0) != ChunkFiles.MAGIC) {
                throw mapped.wrong("not a chunk file");
            }
            chunkFiles.add(mapped);
        }
        this.bytes = BlockFolders.size(folder);
    }

    /// Opens the block in a directory.
    ///
    /// @throws IOException if it is not a block, or is damaged
    public static Block open(Path folder) throws IOException {
        return new Block(folder);
    }

    /// The contents of `meta.json`.
    public BlockMeta meta() {
        return meta;
    }

    /// The block's directory.
    public Path folder() {
        return folder;
    }

    /// The total size of its files.
    public long bytes() {
        return bytes;
    }

    /// The number of files in the `chunks` directory.
    public int chunkFileCount() {
        return chunkFiles.size();
    }

    List<Tombstones.Interval> deleted(long series) {
        return tombstones.of(series);
    }

    /// Durably deletes an inclusive time range from the matching series. One thread at a time.
    ///
    /// @return the number of series affected
    public int delete(List<ValueTest> tests, long from, long to) throws IOException {
        var intervals = new HashMap<Long, Tombstones.Interval>();
        for (BlockSeries series : find(tests, Patience.ENDLESS)) {
            series.interval(from, to).ifPresent(found -> intervals.put(series.id(), found));
        }
        if (!intervals.isEmpty()) {
            save(tombstones.with(intervals));
        }
        return intervals.size();
    }

    /// Durably deletes single samples. One thread at a time.
    ///
    /// @param deleted for each series, tests whether to delete the sample with a timestamp
    public void deleteSamples(Map<Labels, LongPredicate> deleted) throws IOException {
        var intervals = new HashMap<Long, List<Tombstones.Interval>>();
        for (Iteration all = iteration(); all.hasNext(); ) {
            BlockSeries series = all.next();
            LongPredicate test = deleted.get(series.labels());
            List<Tombstones.Interval> runs = test == null ? List.of() : series.runs(test);
            if (!runs.isEmpty()) {
                intervals.put(series.id(), runs);
            }
        }
        if (!intervals.isEmpty()) {
            save(tombstones.withAll(intervals));
        }
    }

    private void save(Tombstones more) throws IOException {
        more.write(folder);
        tombstones = more;
        BlockMeta counted = meta.withTombstones(more.count());
        counted.write(folder);
        meta = counted;
    }

    /// Whether the block still contains deleted samples.
    public boolean hasTombstones() {
        return tombstones.count() > 0;
    }

    Chunk chunk(ChunkRef place) throws CorruptDataException {
        int number = (int) (place.ref() >>> 32);
        if (number < 0 || number >= chunkFiles.size()) {
            throw new CorruptDataException(folder + ": missing chunk file " + (number + 1));
        }
        Mapped file = chunkFiles.get(number);
        Mapped.Cursor cursor = file.at(place.ref() & 0xffffffffL);
        long length = cursor.uvarint();
        if (length > LARGEST_CHUNK) {
            throw file.wrong("invalid chunk size of " + length + " bytes");
        }
        int encoding = cursor.u8();
        byte[] data = file.copy(cursor.position(), length);
        var checksum = new CRC32C();
        checksum.update(encoding);
        checksum.update(data);
        if (file.u32(cursor.position() + length) != (int) checksum.getValue()) {
            throw file.wrong("the checksum of the chunk at " + place.ref() + " does not match");
        }
        return Chunk.of(Encoding.of(encoding), place.minTime(), place.maxTime(), data);
    }

    List<ChunkRef> chunks(int series, long fromExclusive, long toInclusive)
            throws CorruptDataException {
        return index.chunks(series, fromExclusive, toInclusive);
    }

    /// The series that pass all tests, in order of labels.
    public List<BlockSeries> find(List<ValueTest> tests, Patience patience)
            throws CorruptDataException {
        return find(tests, patience, new HashMap<>());
    }

    /// Like [#find(List, Patience)], for one of several blocks with mostly the same series.
    ///
    /// @param known label sets that the series share; new ones are added
    public List<BlockSeries> find(
            List<ValueTest> tests, Patience patience, Map<Labels, Labels> known)
            throws CorruptDataException {
        UnaryOperator<Labels> shared =
                labels ->
                        known.computeIfAbsent(
                                labels,
                                _ -> {
                                    patience.reserve(
                                            LABEL_SET_BYTES
                                                    + LABEL_BYTES * labels.size()
                                                    + Footprint.of(labels));
                                    return labels;
                                });
        try {
            var ids = Search.matching(index, tests, patience);
            var found = new ArrayList<BlockSeries>(ids.getCardinality());
            for (IntIterator each = ids.getIntIterator(); each.hasNext(); ) {
                patience.spend(SERIES);
                patience.reserve(SERIES_BYTES);
                found.add(index.series(each.next(), this, shared));
            }
            return found;
        } catch (UncheckedIOException e) {
            throw new CorruptDataException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Reads all series one by one, in order of labels.
    Iteration iteration() {
        return new Iteration();
    }

    /// One pass over the series.
    final class Iteration {
        private final IntIterator ids = index.all().getIntIterator();

        boolean hasNext() {
            return ids.hasNext();
        }

        BlockSeries next() throws CorruptDataException {
            return index.series(ids.next(), Block.this, UnaryOperator.identity());
        }
    }

    /// The names of all labels.
    public Collection<String> labelNames() {
        return index.labelNames();
    }

    /// The values of a label.
    public Collection<String> labelValues(String name) throws CorruptDataException {
        return index.labelValues(name);
    }
}
