package tocsin.storage.block;

import tocsin.labels.Labels;
import tocsin.memory.Footprint;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.block.IndexWriter.ChunkRef;
import tocsin.storage.block.Tombstones.Interval;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.ChunkedSeries;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.CorruptDataException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/// A series of a block.
public final class BlockSeries implements Series, ChunkedSeries {
    private final Labels labels;
    private final Block block;
    private final List<ChunkRef> chunks;
    private final long id;

    BlockSeries(Labels labels, Block block, List<ChunkRef> chunks, long id) {
        this.labels = labels;
        this.block = block;
        this.chunks = chunks;
        this.id = id;
    }

    @Override
    public Labels labels() {
        return labels;
    }

    /// The series, its own copy of each label and its chunk references.
    long heapBytes() {
        return 128 + 40L * labels.size() + Footprint.of(labels) + 40L * chunks.size();
    }

    long id() {
        return id;
    }

    /// Whether a chunk that is not entirely deleted overlaps the range.
    @Override
    public boolean mayHold(long fromExclusive, long toInclusive) {
        for (ChunkRef place : chunks) {
            if (place.maxTime() > fromExclusive && place.minTime() <= toInclusive) {
                boolean deleted =
                        block.deleted(id).stream()
                                .anyMatch(each ->
                                        each.holds(place.minTime()) && each.holds(place.maxTime()));
                if (!deleted) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public void read(long fromExclusive, long toInclusive, SampleBuffer into)
            throws SourceException {
        List<Interval> deleted = block.deleted(id);
        var all = deleted.isEmpty() ? into : new SampleBuffer();
        try {
            for (ChunkRef place : chunks) {
                if (place.maxTime() > fromExclusive && place.minTime() <= toInclusive) {
                    block.chunk(place).read(fromExclusive, toInclusive, all);
                }
            }
        } catch (CorruptDataException e) {
            throw new SourceException("a chunk of " + labels + ": " + e.getMessage(), e);
        }
        if (!deleted.isEmpty()) {
            Tombstones.filter(all, deleted, into);
        }
    }

    /// Clips an inclusive range to the time span of the series.
    Optional<Interval> interval(long from, long to) {
        if (chunks.isEmpty()) {
            return Optional.empty();
        }
        long first = Math.max(from, chunks.getFirst().minTime());
        long last = Math.min(to, chunks.getLast().maxTime());
        return first <= last ? Optional.of(new Interval(first, last)) : Optional.empty();
    }

    /// The ranges of consecutive samples whose timestamps pass a test.
    List<Interval> runs(LongPredicate test) throws CorruptDataException {
        var runs = new ArrayList<Interval>();
        boolean continues = false;
        for (Chunk chunk : chunks(Long.MIN_VALUE, Long.MAX_VALUE)) {
            var samples = new SampleBuffer();
            chunk.read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
            for (int i = 0; i < samples.size(); i++) {
                long at = samples.timestamp(i);
                boolean passes = test.test(at);
                if (passes) {
                    runs.add(new Interval(continues ? runs.removeLast().from() : at, at));
                }
                continues = passes;
            }
        }
        return runs;
    }

    /// Returns the chunks in order of time, re-encoding those that contain deleted samples.
    @Override
    public List<Chunk> chunks(long fromExclusive, long toInclusive) throws CorruptDataException {
        List<Interval> deleted = block.deleted(id);
        var all = new ArrayList<Chunk>(chunks.size());
        for (ChunkRef place : chunks) {
            if (place.maxTime() <= fromExclusive || place.minTime() > toInclusive) {
                continue;
            }
            Chunk chunk = block.chunk(place);
            boolean touched =
                    deleted.stream().anyMatch(each -> chunk.overlaps(each.from() - 1, each.to()));
            if (touched) {
                all.addAll(Recode.keeping(chunk, at -> Tombstones.isKept(at, deleted)));
            } else {
                all.add(chunk);
            }
        }
        return all;
    }
}
