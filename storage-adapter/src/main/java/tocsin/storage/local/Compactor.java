package tocsin.storage.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.SourceException;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.block.BlockNames;
import tocsin.storage.block.BlockWriter;
import tocsin.storage.head.Bounds;
import tocsin.storage.head.Deletion;
import tocsin.storage.head.Head;
import tocsin.storage.head.HeadCut;
import tocsin.storage.head.HeadImage.Ends;
import tocsin.storage.match.ValueTest;

/// Writes complete ranges of the head to blocks, compacts blocks and applies retention.
///
/// A range is closed one call before it is written, so that running batches can finish in order.
final class Compactor {
  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
  private static final Duration LARGEST_BLOCK = Duration.ofDays(31);

  /// How far before the last evaluation a copied block still concerns the rules.
  private static final Duration RECENT = Duration.ofHours(6);

  /// The block ranges that a partial head keeps readable. Older samples remain in the WAL.
  private static final int PARTIAL_HEAD_RANGES = 2;

  private static final DateTimeFormatter SNAPSHOT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final StoreSettings settings;
  private final Retention retention;
  private final Head head;
  private final Blocks blocks;
  private final Logs logs;
  private final HeadSnapshots snapshots;
  private final RandomGenerator random;

  /// Held while blocks are changed.
  private final ReentrantLock maintenance = new ReentrantLock();

  private OptionalLong closing = OptionalLong.empty();
  private @Nullable HeadCut cut;
  private @Nullable Ends ends;
  private final Map<Long, String> names = new HashMap<>();
  private final Set<Long> written = new HashSet<>();

  Compactor(
      StoreSettings settings,
      Head head,
      Blocks blocks,
      Logs logs,
      HeadSnapshots snapshots,
      RandomGenerator random) {
    this.settings = settings;
    this.retention = new Retention(settings.folder(), settings.retention());
    this.head = head;
    this.blocks = blocks;
    this.logs = logs;
    this.snapshots = snapshots;
    this.random = random;
  }

  Retention retention() {
    return retention;
  }

  void maintain(Instant now) throws IOException {
    maintenance.lock();
    try {
      maintainLocked(now);
    } finally {
      maintenance.unlock();
    }
  }

  private void maintainLocked(Instant now) throws IOException {
    head.sealed().release();
    boolean isShortOfMemory = head.foldLate();
    // Free space first, because nothing else succeeds on a full disk.
    blocks.deleteObsolete();
    long oldest = retention.apply(blocks, now, head::reportExpiry);
    if (isPartial()) {
      trimPartialHead(now);
      return;
    }
    if (isShortOfMemory && closing.isEmpty()) {
      closing = OptionalLong.of(head.bounds().notBefore());
    }
    writeClosed(now);
    closing = complete(now.toEpochMilli());
    closing.ifPresent(end -> head.bounds().refuseBefore(end));
    compact(now);
    if (head.bounds().oldest() < oldest && head.bounds().newest() < oldest) {
      expireHead(oldest);
    }
    snapshots.renewIfLong();
    blocks.checkNext();
  }

  private void compact(Instant now) throws IOException {
    long range = settings.blockRange().toMillis();
    long largest =
        Math.min(LARGEST_BLOCK.toMillis(), settings.retention().shortestTime().toMillis() / 10);
    blocks.compact(range, largest, () -> BlockNames.next(now, random));
  }

  /// A partial head writes no blocks or checkpoints, because they would replace the stored samples
  /// that it lacks.
  private boolean isPartial() {
    return head.unloadedBytes() > 0;
  }

  private void trimPartialHead(Instant now) {
    long range = settings.blockRange().toMillis();
    long start = (now.toEpochMilli() / range - PARTIAL_HEAD_RANGES) * range;
    if (head.bounds().oldest() < start) {
      expireHead(start);
    }
  }

  private void expireHead(long before) {
    head.forgetBefore(before);
    head.reportExpiry(before);
  }

  private void requireWholeHead() throws IOException {
    if (isPartial()) {
      throw new IOException(
          "not all stored series fit into memory; restart with a larger heap first");
    }
  }

  private void writeClosed(Instant now) throws IOException {
    if (closing.isPresent()) {
      write(closing.getAsLong(), now);
      closing = OptionalLong.empty();
    }
  }

  /// Moves all samples before `end` to blocks now, including those that arrived out of order.
  void flushHead(long end, Instant now) throws IOException {
    Bounds bounds = head.bounds();
    if (isPartial() || (end <= bounds.notBefore() && end <= bounds.oldest())) {
      return;
    }
    maintenance.lock();
    try {
      writeClosed(now);
      bounds.refuseBefore(end);
      if (bounds.oldest() < end) {
        closing = OptionalLong.of(bounds.notBefore());
        writeClosed(now);
      }
    } finally {
      maintenance.unlock();
    }
  }

  /// Moves a complete block into the store.
  void install(Path downloaded) throws IOException {
    requireWholeHead();
    maintenance.lock();
    try {
      reportLate(blocks.install(downloaded, head::reportChange));
    } finally {
      maintenance.unlock();
    }
  }

  void setAside(BlockDamage damage, Instant now) throws IOException {
    maintenance.lock();
    try {
      if (blocks.damaged().contains(damage)) {
        blocks.setAside(damage.block(), () -> BlockNames.next(now, random), head::reportChange);
        // Otherwise size retention would count its readable samples and their copy.
        compact(now);
      }
    } finally {
      maintenance.unlock();
    }
  }

  /// Reports each metric name of a recent block as late for the time that the block covers.
  private void reportLate(Block copied) throws IOException {
    ArrivalListener listener = head.arrivals();
    long through = listener.evaluatedThrough();
    long last = Math.min(through, copied.meta().maxTime() - 1);
    if (last < copied.meta().minTime() || through - last > RECENT.toMillis()) {
      return;
    }
    long first = Math.max(copied.meta().minTime(), through - RECENT.toMillis());
    for (String name : copied.labelValues(Labels.METRIC_NAME)) {
      Labels metric = Labels.of(Labels.METRIC_NAME, name);
      listener.late(metric, first);
      listener.late(metric, last);
    }
  }

  /// Writes a head snapshot unless maintenance is running, and returns whether it did.
  boolean tryWriteSnapshot() {
    if (!maintenance.tryLock()) {
      return false;
    }
    try {
      return snapshots.renew();
    } finally {
      maintenance.unlock();
    }
  }

  void saveSnapshot() {
    maintenance.lock();
    try {
      snapshots.renewIfOld();
    } finally {
      maintenance.unlock();
    }
  }

  int delete(List<Matcher> matchers, Deletion range) throws IOException {
    requireWholeHead();
    List<ValueTest> tests = ValueTest.of(matchers);
    maintenance.lock();
    try {
      cut = cut == null ? null : cut.without(tests, range);
      return head.delete(matchers, range) + blocks.delete(tests, range.from(), range.to());
    } finally {
      head.reportChange(range.from());
      maintenance.unlock();
    }
  }

  void cleanTombstones(Instant now) throws IOException {
    maintenance.lock();
    try {
      blocks.cleanTombstones(() -> BlockNames.next(now, random));
    } finally {
      maintenance.unlock();
    }
  }

  String snapshot(boolean withHead, Instant now) throws IOException {
    if (withHead) {
      requireWholeHead();
    }
    String name = SNAPSHOT.format(now) + "-" + HexFormat.of().toHexDigits(random.nextLong());
    Path all = settings.folder().resolve("snapshots");
    Path draft = Files.createDirectories(all.resolve(name + BlockWriter.DRAFT));
    maintenance.lock();
    try {
      if (withHead) {
        // First, because it deletes replaced samples from the blocks.
        snapshotHead(draft, now);
      }
      for (Block block : blocks.all()) {
        BlockFolders.link(block.folder(), draft.resolve(DamagedBlocks.nameOf(block)));
      }
      Files.move(draft, all.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      BlockFolders.remove(draft);
      throw e;
    } finally {
      maintenance.unlock();
    }
    LOG.atInfo().addKeyValue("name", name).log("Snapshot taken");
    return name;
  }

  /// The last block ends at its newest sample, because a restored store rejects samples before a
  /// block's end.
  private void snapshotHead(Path into, Instant now) throws IOException {
    HeadCut all = head.cut(Long.MAX_VALUE);
    logs.settle();
    Collection<String> symbols = all.symbols();
    long range = settings.blockRange().toMillis();
    for (long from : all.ranges(range)) {
      long to = Math.min(from + range, head.bounds().newest() + 1);
      blocks.deleteReplaced(all, from, to);
      write(all, new BlockWriter(into, BlockNames.next(now, random), symbols), from, to);
    }
  }

  /// The aligned end of the ranges that are at least half a range behind the head's current time.
  private OptionalLong complete(long now) {
    Bounds bounds = head.bounds();
    long range = settings.blockRange().toMillis();
    long front = bounds.front(now);
    if (front == Long.MIN_VALUE || bounds.oldest() == Long.MAX_VALUE) {
      return OptionalLong.empty();
    }
    long first = Math.max(bounds.notBefore(), bounds.oldest());
    if (front - first <= range + range / 2) {
      return OptionalLong.empty();
    }
    long end = Math.floorDiv(front - range / 2, range) * range;
    return end > first ? OptionalLong.of(end) : OptionalLong.empty();
  }

  /// After a failure, the next call resumes with the same view of the head.
  private void write(long end, Instant now) throws IOException {
    // Cut the segments first, so that the view includes everything in them.
    Ends upTo = ends == null ? logs.endSegments() : ends;
    ends = upTo;
    HeadCut all = cut == null ? head.cut(end) : cut;
    cut = all;
    Collection<String> symbols = all.symbols();
    for (long from : all.ranges(settings.blockRange().toMillis())) {
      if (!written.contains(from)) {
        write(all, symbols, from, now);
        written.add(from);
      }
    }
    head.forget(all);
    // The previous snapshot needs segments that are about to be deleted.
    snapshots.renew();
    cut = null;
    written.clear();
    names.clear();
    logs.shorten(upTo, ref -> ref == (int) ref && head.has((int) ref), end);
    ends = null;
  }

  private void write(HeadCut all, Collection<String> symbols, long from, Instant now)
      throws IOException {
    String name = names.computeIfAbsent(from, _ -> BlockNames.next(now, random));
    Optional<Path> placed = BlockWriter.placed(settings.folder(), name);
    if (placed.isPresent()) {
      blocks.add(placed.get());
      return;
    }
    long to = Math.min(from + settings.blockRange().toMillis(), all.before());
    blocks.deleteReplaced(all, from, to);
    var writer = new BlockWriter(settings.folder(), name, symbols);
    Optional<Path> block = write(all, writer, from, to);
    if (block.isPresent()) {
      blocks.add(block.get());
      LOG.atInfo().addKeyValue("from", from).addKeyValue("to", to).log("Block written");
    }
  }

  private static Optional<Path> write(HeadCut all, BlockWriter writer, long from, long to)
      throws IOException {
    try {
      all.each(from, to, writer::add);
      if (writer.isEmpty()) {
        writer.discard();
        return Optional.empty();
      }
      return Optional.of(writer.finish(from, to, BlockMeta.Origin.HEAD));
    } catch (SourceException e) {
      writer.discard();
      throw new IOException("the head could not be written to a block", e);
    } catch (IOException e) {
      writer.discard();
      throw e;
    }
  }
}
