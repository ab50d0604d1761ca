package tocsin.storage.head;

import org.jspecify.annotations.Nullable;

import tocsin.labels.Labels;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.Merging;
import tocsin.storage.chunk.OpenChunk;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.CorruptDataException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// An immutable view of a head series.
///
/// @param chunks in order of time
record SeriesContents(List<Chunk> chunks, @Nullable LateSamples late) {
    /// Captures a whole series, sealing a copy of its open chunk.
    static SeriesContents of(Chunk[] sealed, @Nullable OpenChunk open, @Nullable LateSamples late) {
        var chunks = new ArrayList<Chunk>(sealed.length + 1);
        chunks.addAll(Arrays.asList(sealed));
        if (open != null) {
            chunks.add(open.seal());
        }
        return new SeriesContents(chunks, late == null ? null : late.copy());
    }

    /// Captures the chunks that overlap a range.
    static SeriesContents of(
            Chunk[] sealed,
            @Nullable OpenChunk open,
            @Nullable LateSamples late,
            long fromExclusive,
            long toInclusive) {
        var chunks = new ArrayList<Chunk>(2);
        ChunkRun.overlapping(sealed, fromExclusive, toInclusive, chunks);
        if (open != null && open.maxTime() > fromExclusive && open.minTime() <= toInclusive) {
            chunks.add(open.view());
        }
        return new SeriesContents(chunks, late == null ? null : late.copy());
    }

    /// Whether any chunk or out-of-order sample overlaps a range.
    static boolean any(
            Chunk[] sealed,
            @Nullable OpenChunk open,
            @Nullable LateSamples late,
            long fromExclusive,
            long toInclusive) {
        if (open != null && open.maxTime() > fromExclusive && open.minTime() <= toInclusive) {
            return true;
        }
        for (Chunk chunk : sealed) {
            if (chunk.overlaps(fromExclusive, toInclusive)) {
                return true;
            }
        }
        return late != null && late.any(fromExclusive, toInclusive);
    }

    void read(Labels labels, long fromExclusive, long toInclusive, SampleBuffer into)
            throws SourceException {
        try {
            if (late == null) {
                inOrder(fromExclusive, toInclusive, into);
                return;
            }
            var inOrder = new SampleBuffer();
            inOrder(fromExclusive, toInclusive, inOrder);
            var outOfOrder = new SampleBuffer();
            late.read(fromExclusive, toInclusive, outOfOrder);
            Merging.merge(inOrder, outOfOrder, into);
        } catch (CorruptDataException e) {
            throw new SourceException("a chunk of " + labels + " does not decode", e);
        }
    }

    /// The starts of the aligned ranges in which the series has samples, oldest first.
    Collection<Long> ranges(long rangeMillis) {
        var starts = new TreeSet<Long>();
        for (Chunk chunk : chunks) {
            starts.add(Math.floorDiv(chunk.minTime(), rangeMillis) * rangeMillis);
        }
        for (int i = 0; late != null && i < late.size(); i++) {
            starts.add(Math.floorDiv(late.timestamp(i), rangeMillis) * rangeMillis);
        }
        return starts;
    }

    /// Returns chunks with exactly the samples in `[from, to)`, re-encoded only if necessary.
    List<Chunk> between(Labels labels, long from, long to) throws SourceException {
        var within = new ArrayList<Chunk>();
        boolean plain = late == null || late.before(to).from(from) == null;
        for (Chunk chunk : chunks) {
            if (chunk.overlaps(from - 1, to - 1)) {
                within.add(chunk);
                plain &= chunk.minTime() >= from && chunk.maxTime() < to;
            }
        }
        if (plain) {
            return within;
        }
        var all = new SampleBuffer();
        read(labels, from - 1, to - 1, all);
        return Recode.chunks(all);
    }

    /// Returns the chunks that overlap a range, with out-of-order samples in separate chunks.
    List<Chunk> within(long fromExclusive, long toInclusive) {
        var within = new ArrayList<Chunk>();
        for (Chunk chunk : chunks) {
            if (chunk.overlaps(fromExclusive, toInclusive)) {
                within.add(chunk);
            }
        }
        if (late != null) {
            var outOfOrder = new SampleBuffer();
            late.read(fromExclusive, toInclusive, outOfOrder);
            within.addAll(Recode.chunks(outOfOrder));
            within.sort(Comparator.comparingLong(Chunk::minTime));
        }
        return within;
    }

    SeriesContents without(Deletion deleted) {
        return new SeriesContents(
                List.of(deleted.from(chunks)), late == null ? null : late.without(deleted));
    }

    /// Whether the series has this float sample.
    boolean holds(long timestamp, long bits) {
        SampleBuffer found = at(timestamp);
        return found.size() == 1
                && found.histogram(0) == null
                && Double.doubleToRawLongBits(found.value(0)) == bits;
    }

    /// Whether the series has this histogram sample.
    boolean holds(long timestamp, FloatHistogram histogram) {
        SampleBuffer found = at(timestamp);
        FloatHistogram stored = found.size() == 1 ? found.histogram(0) : null;
        return stored != null && Histograms.same(stored, histogram);
    }

    private SampleBuffer at(long timestamp) {
        var found = new SampleBuffer();
        try {
            read(Labels.EMPTY, timestamp - 1, timestamp, found);
        } catch (SourceException e) {
            return new SampleBuffer();
        }
        return found;
    }

    private void inOrder(long fromExclusive, long toInclusive, SampleBuffer into)
            throws CorruptDataException {
        for (Chunk chunk : chunks) {
            if (chunk.overlaps(fromExclusive, toInclusive)) {
                chunk.read(fromExclusive, toInclusive, into);
            }
        }
    }

    void last(Labels labels, long fromExclusive, long toInclusive, SampleBuffer into)
            throws SourceException {
        var all = new SampleBuffer();
        if (late != null) {
            read(labels, fromExclusive, toInclusive, all);
        }
        try {
            for (int i = chunks.size() - 1; i >= 0 && all.size() == 0; i--) {
                Chunk chunk = chunks.get(i);
                if (chunk.maxTime() <= fromExclusive) {
                    break;
                }
                if (chunk.minTime() <= toInclusive) {
                    chunk.read(fromExclusive, toInclusive, all);
                }
            }
        } catch (CorruptDataException e) {
            throw new SourceException("a chunk of " + labels + " does not decode", e);
        }
        if (all.size() > 0) {
            Merging.copy(all, all.size() - 1, into);
        }
    }
}
