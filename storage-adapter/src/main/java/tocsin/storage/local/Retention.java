package tocsin.storage.local;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.storage.block.Block;
import tocsin.storage.match.ValueTest;

/// Decides which blocks a store keeps, and remembers whose samples it had to delete.
///
/// Limits that the user has set always apply. Without a time limit, samples stay for 15 days, or
/// for as long as a rule reads them. Without a size limit, those beyond the 15 days stay only while
/// the blocks fit into their share of the disk.
///
/// A deletion cannot be undone, so a window that has disappeared still counts for a day, and
/// through a restart. Thread-safe.
public final class Retention {
  private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

  private static final int DISK_PERCENT = 60;

  /// What the blocks leave free of a disk that other data fills too.
  private static final int RESERVE_PERCENT = 10;

  /// Rewinds and missed evaluations read a window that ends before the present.
  private static final Duration MARGIN = Duration.ofHours(6);

  private static final Duration GRACE = Duration.ofDays(1);
  private static final Duration FOR_EVER = Duration.ofDays(36_500);

  private final Path folder;
  private final RetentionLimits limits;
  private volatile Demand demand = new Demand(List.of(), Knowledge.ALL);

  /// Only maintenance changes the following fields.
  private volatile RetentionRecord record;

  private RetentionRecord saved;
  private Optional<Instant> lastNeeded = Optional.empty();

  /// How many of the rules are known.
  public enum Knowledge {
    /// No block is deleted.
    NONE,
    /// Only a limit deletes blocks.
    SOME,
    ALL
  }

  /// What one selector of a rule reads.
  ///
  /// @param reader names the rule, also after a restart
  /// @param reach how far before the present it begins
  public record Window(String reader, List<Matcher> matchers, Duration reach) {}

  private record Demand(List<Window> windows, Knowledge knowledge, Duration longest) {
    Demand(List<Window> windows, Knowledge knowledge) {
      this(
          List.copyOf(windows),
          knowledge,
          windows.stream().map(Window::reach).max(Comparator.naturalOrder()).orElse(Duration.ZERO));
    }
  }

  /// The limits at one moment.
  ///
  /// @param oldest blocks that end no later are deleted
  /// @param maxBytes 0 for no limit
  /// @param maxBytesThrough the size limit deletes only blocks that end no later
  public record Horizon(long oldest, long maxBytes, long maxBytesThrough) {
    /// Whether a block that ends at `maxTime` is too old.
    public boolean isOld(long maxTime) {
      return maxTime <= oldest;
    }

    /// Whether a block has no room, if it and all newer ones have this many bytes.
    public boolean isExcess(long maxTime, long bytes) {
      return maxBytes > 0 && bytes > maxBytes && maxTime <= maxBytesThrough;
    }
  }

  Retention(Path folder, RetentionLimits limits) {
    this.folder = folder;
    this.limits = limits;
    saved = RetentionRecord.read(folder, limits);
    record = saved;
  }

  /// The limits that the user has set.
  public RetentionLimits limits() {
    return limits;
  }

  /// Replaces what the rules read.
  public void keep(List<Window> windows, Knowledge knowledge) {
    demand = new Demand(windows, knowledge);
  }

  /// How long samples are kept now.
  public Duration time() {
    return time(demand);
  }

  private Duration time(Demand rules) {
    if (limits.time().isPresent()) {
      return limits.time().get();
    }
    if (rules.knowledge() != Knowledge.ALL) {
      return FOR_EVER;
    }
    long reach = Math.max(rules.longest().toMillis(), record.reachMillis());
    if (reach < RetentionLimits.USUAL_TIME.toMillis()) {
      return RetentionLimits.USUAL_TIME;
    }
    return Duration.ofMillis(Math.min(reach, FOR_EVER.toMillis())).plus(MARGIN);
  }

  /// The limits for a store whose blocks have this many bytes.
  public Horizon horizon(Instant now, long blockBytes) {
    long oldest = now.minus(time()).toEpochMilli();
    if (limits.bytes().isPresent()) {
      return new Horizon(oldest, limits.bytes().getAsLong(), Long.MAX_VALUE);
    }
    long usual = now.minus(limits.shortestTime()).toEpochMilli();
    return new Horizon(oldest, oldest < usual ? shareOfDisk(blockBytes) : 0, usual);
  }

  private long shareOfDisk(long blockBytes) {
    try {
      FileStore disk = Files.getFileStore(folder);
      return shareOf(disk.getTotalSpace(), disk.getUsableSpace(), blockBytes);
    } catch (IOException | UnsupportedOperationException e) {
      LOG.atWarn()
          .addKeyValue("err", e)
          .log("The size of the disk is unknown; set --storage.samples.retention-size");
      return 0;
    }
  }

  /// The most bytes that blocks may take of a disk; 0 if it has no size.
  static long shareOf(long total, long free, long blockBytes) {
    if (total <= 0) {
      return 0;
    }
    // A compaction needs no more room than the blocks have.
    long reserve = Math.min(total / 100 * RESERVE_PERCENT, blockBytes);
    return Math.max(1, Math.min(total / 100 * DISK_PERCENT, blockBytes + free - reserve));
  }

  /// Whether a limit has deleted samples that are still within a window.
  public boolean hasLostSamples(Window window, Instant now) {
    Long through = record.deletedThrough().get(window.reader());
    return through != null && through > start(window, now);
  }

  private static long start(Window window, Instant now) {
    return now.toEpochMilli() - window.reach().toMillis();
  }

  /// Deletes the blocks that are not to be kept.
  ///
  /// @param expired receives the end of each of them
  /// @return the time before which all samples have expired
  long apply(Blocks blocks, Instant now, LongConsumer expired) throws IOException {
    Demand rules = demand;
    if (rules.knowledge() == Knowledge.NONE) {
      return Long.MIN_VALUE;
    }
    long reach = heldReach(rules, now);
    Map<String, Long> deleted = new HashMap<>();
    for (Window window : rules.windows()) {
      if (hasLostSamples(window, now)) {
        deleted.put(window.reader(), record.deletedThrough().getOrDefault(window.reader(), 0L));
      }
    }
    record = new RetentionRecord(reach, record.deletedThrough());
    Horizon horizon = horizon(now, blocks.all().stream().mapToLong(Block::bytes).sum());
    try {
      blocks.retain(
          horizon,
          block -> {
            noteReaders(block, rules.windows(), now, deleted);
            expired.accept(block.meta().maxTime());
          });
    } finally {
      record = new RetentionRecord(reach, deleted);
      if (!record.equals(saved) && record.write(folder, limits)) {
        saved = record;
      }
    }
    return horizon.oldest();
  }

  /// The longest reach beyond the usual time that a rule has had within the grace period.
  private long heldReach(Demand rules, Instant now) {
    boolean isLong = rules.longest().compareTo(RetentionLimits.USUAL_TIME) >= 0;
    long needed = isLong ? rules.longest().toMillis() : 0;
    if (needed >= record.reachMillis() || lastNeeded.isEmpty()) {
      lastNeeded = Optional.of(now);
      return Math.max(needed, record.reachMillis());
    }
    if (now.isBefore(lastNeeded.get().plus(GRACE))) {
      return record.reachMillis();
    }
    lastNeeded = Optional.of(now);
    return needed;
  }

  private static void noteReaders(
      Block block, List<Window> windows, Instant now, Map<String, Long> deleted) {
    long end = block.meta().maxTime();
    for (Window window : windows) {
      if (end > start(window, now) && hasSeries(block, window)) {
        deleted.merge(window.reader(), end, Math::max);
      }
    }
  }

  private static boolean hasSeries(Block block, Window window) {
    try {
      return !block.find(ValueTest.of(window.matchers()), CancellationCheck.ENDLESS).isEmpty();
    } catch (IOException _) {
      return true; // a damaged index may have had them
    }
  }
}
