package tocsin.storage.block;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;
import tocsin.durable.NewerFormatException;
import tocsin.labels.Labels;
import tocsin.memory.Footprint;
import tocsin.promql.source.CancellationCheck;
import tocsin.storage.block.BlockVerifier.Depth;
import tocsin.storage.block.IndexWriter.ChunkRef;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.Encoding;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.match.Search;
import tocsin.storage.match.ValueTest;

/// A block open for reading. It needs no closing: its files are unmapped when it is garbage
/// collected.
public final class Block {
  /// The empty file that marks the directory of a damaged block.
  public static final String DAMAGE_MARKER = "damaged";

  /// The cost of reading one index entry, in samples read.
  private static final long SERIES = 200;

  private static final long SERIES_BYTES = 56;
  private static final long LABEL_SET_BYTES = 80;
  private static final long LABEL_BYTES = 40;

  private final Path folder;
  private volatile BlockMeta meta;
  private volatile BlockIndex index;
  private volatile Tombstones tombstones;
  private volatile ChunkReader chunkFiles;
  private final long bytes;

  /// Whether it had deletions that cannot be read.
  private final boolean lostTombstones;

  private volatile Consumer<IOException> damageListener = _ -> {};
  private volatile boolean skipsDamage;

  private Block(
      Path folder,
      BlockMeta meta,
      BlockIndex index,
      Optional<Tombstones> tombstones,
      ChunkReader chunkFiles)
      throws IOException {
    this.folder = folder;
    this.meta = meta;
    this.index = index;
    this.tombstones = tombstones.orElse(Tombstones.NONE);
    this.lostTombstones = tombstones.isEmpty();
    this.chunkFiles = chunkFiles;
    this.bytes = BlockFolders.size(folder);
  }

  /// Opens the block in a directory. One that a store has marked as damaged opens if any of its
  /// series can be read.
  ///
  /// @throws IOException if it is not a block, or is damaged
  public static Block open(Path folder) throws IOException {
    try {
      return Files.exists(folder.resolve(DAMAGE_MARKER))
          ? recover(folder)
          : new Block(
              folder,
              BlockMeta.read(folder),
              BlockIndex.open(new Mapped(folder.resolve("index"))),
              Optional.of(Tombstones.read(folder)),
              ChunkReader.open(folder));
    } catch (InternalError e) {
      throw BlockVerifier.fault(folder, e);
    }
  }

  private static Block recover(Path folder) throws IOException {
    BlockIndex index = BlockIndex.recover(new Mapped(folder.resolve("index")));
    BlockMeta meta = BlockVerifier.recoverMeta(folder, index);
    Optional<Tombstones> tombstones;
    try {
      tombstones = Optional.of(BlockVerifier.tombstones(folder, meta));
    } catch (IOException _) {
      boolean hadNone = meta.stats().series() > 0 && meta.stats().tombstones() == 0;
      tombstones = hadNone ? Optional.of(Tombstones.NONE) : Optional.empty();
    }
    return new Block(folder, meta, index, tombstones, ChunkReader.recover(folder));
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
    return chunkFiles.fileCount();
  }

  List<Tombstones.Interval> deleted(long series) {
    return tombstones.of(series);
  }

  /// Durably deletes an inclusive time range from the matching series. One thread at a time.
  ///
  /// @return the number of series affected
  public int delete(List<ValueTest> tests, long from, long to) throws IOException {
    var intervals = new HashMap<Long, Tombstones.Interval>();
    for (BlockSeries series : find(tests, CancellationCheck.ENDLESS)) {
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
    Iteration all = iteration();
    for (BlockSeries series = all.next(); series != null; series = all.next()) {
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

  /// Never replaces a damaged file with a guess, which the next start would take for intact.
  private void save(Tombstones more) throws IOException {
    if (!lostTombstones) {
      more.write(folder);
    }
    tombstones = more;
    BlockMeta counted = meta.withTombstones(more.count());
    if (!skipsDamage) {
      counted.write(folder);
    }
    meta = counted;
  }

  /// Whether the block still contains deleted samples.
  public boolean hasTombstones() {
    return tombstones.count() > 0;
  }

  boolean skipsDamage() {
    return skipsDamage;
  }

  /// The read that finds the damage fails, because its caller took the block for complete.
  private void skipOrThrow(Throwable cause) throws CorruptDataException {
    if (!skipsDamage) {
      CorruptDataException fault = BlockVerifier.fault(folder, cause);
      damageListener.accept(fault);
      throw fault;
    }
  }

  /// Null if it is skipped as damaged.
  @Nullable Chunk chunk(ChunkRef place) throws CorruptDataException {
    ChunkReader.Stored stored;
    try {
      stored = chunkFiles.read(place.ref());
    } catch (CorruptDataException | InternalError e) {
      skipOrThrow(e);
      return null;
    }
    return Chunk.of(
        Encoding.of(stored.encoding()), place.minTime(), place.maxTime(), stored.data());
  }

  List<ChunkRef> chunks(int series, long fromExclusive, long toInclusive)
      throws CorruptDataException {
    try {
      return index.chunks(series, fromExclusive, toInclusive);
    } catch (CorruptDataException | InternalError e) {
      skipOrThrow(e);
      return List.of();
    }
  }

  /// Null if it is skipped as damaged.
  private @Nullable BlockSeries series(int id, UnaryOperator<Labels> shared)
      throws CorruptDataException {
    try {
      return index.series(id, this, shared);
    } catch (CorruptDataException | InternalError e) {
      skipOrThrow(e);
      return null;
    }
  }

  /// The ids of the series that pass all tests.
  private RoaringBitmap matching(List<ValueTest> tests, CancellationCheck cancellationCheck)
      throws CorruptDataException {
    BlockIndex current = index;
    try {
      if (current.hasPostings()) {
        return Search.matching(current, tests, cancellationCheck);
      }
    } catch (UncheckedIOException | InternalError e) {
      skipOrThrow(Objects.requireNonNullElse(e.getCause(), e));
    }
    var ids = new RoaringBitmap();
    for (int id : current.all()) {
      cancellationCheck.spend(SERIES);
      BlockSeries series = series(id, UnaryOperator.identity());
      if (series == null
          || tests.stream().allMatch(test -> test.passes(series.labels().get(test.name())))) {
        ids.add(id);
      }
    }
    return ids;
  }

  /// The series that pass all tests, in order of labels.
  public List<BlockSeries> find(List<ValueTest> tests, CancellationCheck cancellationCheck)
      throws CorruptDataException {
    return find(tests, cancellationCheck, new HashMap<>());
  }

  /// Like [#find(List, Patience)], for one of several blocks with mostly the same series.
  ///
  /// @param known label sets that the series share; new ones are added
  public List<BlockSeries> find(
      List<ValueTest> tests, CancellationCheck cancellationCheck, Map<Labels, Labels> known)
      throws CorruptDataException {
    UnaryOperator<Labels> shared =
        labels ->
            known.computeIfAbsent(
                labels,
                _ -> {
                  cancellationCheck.reserve(
                      LABEL_SET_BYTES + LABEL_BYTES * labels.size() + Footprint.of(labels));
                  return labels;
                });
    RoaringBitmap ids = matching(tests, cancellationCheck);
    var found = new ArrayList<BlockSeries>(ids.getCardinality());
    for (IntIterator each = ids.getIntIterator(); each.hasNext(); ) {
      cancellationCheck.spend(SERIES);
      cancellationCheck.reserve(SERIES_BYTES);
      BlockSeries series = series(each.next(), shared);
      if (series != null) {
        found.add(series);
      }
    }
    return found;
  }

  /// Reads all series one by one, in order of labels.
  Iteration iteration() {
    return new Iteration();
  }

  /// One pass over the series.
  final class Iteration {
    private final IntIterator ids = index.all().getIntIterator();

    /// Null after the last.
    @Nullable BlockSeries next() throws CorruptDataException {
      BlockSeries next = null;
      while (next == null && ids.hasNext()) {
        next = series(ids.next(), UnaryOperator.identity());
      }
      return next;
    }
  }

  /// The names of all labels.
  public Collection<String> labelNames() {
    return index.labelNames();
  }

  /// The values of a label.
  public Collection<String> labelValues(String name) throws CorruptDataException {
    try {
      return index.labelValues(name);
    } catch (CorruptDataException | InternalError e) {
      skipOrThrow(e);
      return List.of();
    }
  }

  /// Returns the first fault in what reads take on trust: the tables of the index, the time range,
  /// the tombstones, and that no file is missing or short. It opens the files anew.
  ///
  /// @throws IOException for a failure that says nothing about the block
  public Optional<IOException> verifyStructure() throws IOException {
    return verify(Depth.STRUCTURE);
  }

  /// Like [#verifyStructure], for every series and chunk too.
  public Optional<IOException> verifyContents() throws IOException {
    return verify(Depth.CONTENTS);
  }

  private Optional<IOException> verify(Depth depth) throws IOException {
    try {
      BlockVerifier.verify(folder, depth);
      return Optional.empty();
    } catch (CorruptDataException | NewerFormatException e) {
      // Its format was known when it was opened.
      return Optional.of(e);
    }
  }

  /// Sets the listener that a read calls before it fails on damage.
  public void whenDamaged(Consumer<IOException> listener) {
    damageListener = listener;
  }

  /// Makes reads skip what is damaged from now on.
  public void skipDamage() {
    skipsDamage = true;
    chunkFiles = chunkFiles.recovered();
    index = index.recovered();
  }

  /// The matching series that have lost samples in a range. Empty labels stand for series whose
  /// labels are lost too.
  public Set<Labels> damagedSeries(List<ValueTest> tests, long fromExclusive, long toInclusive) {
    var damaged = new HashSet<Labels>();
    if (!index.hasPostings() && index.all().getCardinality() != meta.stats().series()) {
      damaged.add(Labels.EMPTY);
    }
    try {
      for (int id : matching(tests, CancellationCheck.ENDLESS)) {
        BlockSeries series = series(id, UnaryOperator.identity());
        if (series == null) {
          damaged.add(Labels.EMPTY);
        } else if (series.isDamaged(fromExclusive, toInclusive)) {
          damaged.add(series.labels());
        }
      }
    } catch (CorruptDataException _) {
      damaged.add(Labels.EMPTY);
    }
    return damaged;
  }

  /// Writes the readable samples to a new block in `parent`. Empty if there are none, or if some
  /// may have been deleted.
  public Optional<Path> salvage(Path parent, String ulid) throws IOException {
    if (lostTombstones) {
      return Optional.empty();
    }
    skipDamage(); // It may have spread to the symbols, which reads do not verify.
    return Compaction.salvage(parent, ulid, this);
  }
}
