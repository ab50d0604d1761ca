package tocsin.durable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.files.PrivateFiles;
import tocsin.replica.NewerVersionException;

/// A log of numbered segments in one directory. [DiskThread] writes it and compacts it in the
/// background. Corrupt bytes are reported and moved aside, and the other records are kept.
///
/// After a disk error, the segment is truncated to its last synced size and the pending writes
/// fail. Each later batch tries again.
public final class DurableLog implements RecordLog {
  /// The file name for the output of [#writeSegment].
  public static final String FIRST_SEGMENT = "0000000001.log";

  private static final Logger LOG = LoggerFactory.getLogger(DurableLog.class);
  private static final long SMALLEST_COMPACTION = 1 << 20;

  /// Small, because each of some thirty maps has a log.
  private static final int BUFFER = 32 << 10;

  private static final String SUFFIX = ".log";

  private final Path folder;
  private final DiskThread disk;
  private final List<Path> found;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);

  // Confined to the disk thread.
  private @Nullable FileChannel channel;
  private long number;
  private long inSegment;
  private long safe;
  private boolean tried;

  private final AtomicLong size = new AtomicLong();
  private final AtomicLong lost = new AtomicLong();
  private volatile boolean hasLostRecords;
  private volatile long compactAt = SMALLEST_COMPACTION;
  private volatile boolean compacting;
  private volatile @Nullable IOException lastError;

  private DurableLog(Path folder, DiskThread disk, List<Path> found, long number) {
    this.folder = folder;
    this.disk = disk;
    this.found = found;
    this.number = number;
  }

  /// Opens a log, creating its directory if necessary.
  ///
  /// @throws IOException if the directory is inaccessible; corrupt records are not an error
  public static DurableLog open(Path folder, DiskThread disk) throws IOException {
    Files.createDirectories(folder);
    List<Path> found = withoutEmpty(segments(folder));
    long newest = found.isEmpty() ? 0 : number(found.getLast());
    var log = new DurableLog(folder, disk, found, newest + 1);
    log.openSegment();
    return log;
  }

  /// Passes each record with a valid checksum to `decoder`, without changing any file. Corrupt
  /// records and unreadable segments are left for [#recover] to report.
  ///
  /// @throws NewerFormatException if the decoder throws [NewerVersionException]
  public static void checkFormat(Path folder, Consumer<byte[]> decoder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    for (Path file : segments(folder)) {
      try {
        Segment.read(file, record -> checkRecord(record, decoder));
      } catch (NewerVersionException e) {
        throw new NewerFormatException(file, e);
      } catch (IOException e) {
        LOG.atDebug()
            .addKeyValue("file", file)
            .setCause(e)
            .log("Format check skipped an unreadable segment");
      }
    }
  }

  /// Passes each record with a valid checksum to `each`, oldest first, without changing any file.
  ///
  /// @return the number of corrupt bytes that were skipped
  /// @throws java.nio.file.NoSuchFileException if a running process compacts the log meanwhile
  public static long read(Path folder, Consumer<byte[]> each) throws IOException {
    long corrupt = 0;
    for (Path file : segments(folder)) {
      corrupt += Segment.read(file, each).lost();
    }
    return corrupt;
  }

  /// Writes records in the format of a segment, and returns their number.
  public static int writeSegment(Iterable<byte[]> records, OutputStream out) throws IOException {
    int count = 0;
    for (byte[] record : records) {
      var framed = new byte[Segment.HEADER + record.length];
      Segment.frame(record, ByteBuffer.wrap(framed));
      out.write(framed);
      count++;
    }
    return count;
  }

  private static void checkRecord(byte[] record, Consumer<byte[]> decoder) {
    try {
      decoder.accept(record);
    } catch (NewerVersionException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      LOG.debug("Format check skipped a malformed record", e);
    }
  }

  private static List<Path> segments(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
    }
  }

  /// Each start creates a segment. Deleting the empty ones keeps a crash loop from using up the
  /// inodes.
  private static List<Path> withoutEmpty(List<Path> segments) throws IOException {
    var kept = new ArrayList<Path>();
    for (Path segment : segments) {
      if (Files.size(segment) > 0) {
        kept.add(segment);
      } else {
        Files.delete(segment);
      }
    }
    return kept;
  }

  private static long number(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    try {
      return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
    } catch (NumberFormatException e) {
      throw new IOException(file + ": invalid name for a log segment", e);
    }
  }

  private Path segment(long of) {
    return folder.resolve(String.format(Locale.ROOT, "%010d%s", of, SUFFIX));
  }

  private void openSegment() throws IOException {
    channel = PrivateFiles.create(segment(number));
    inSegment = 0;
    safe = 0;
    Segment.syncFolder(folder);
  }

  @Override
  public void recover(Consumer<byte[]> each) {
    for (Path file : found) {
      try {
        Segment.Content content = Segment.read(file, each);
        size.addAndGet(content.size() - content.lost());
        if (!content.isWhole()) {
          report(file, content);
        }
      } catch (IOException e) {
        hasLostRecords = true;
        LOG.error(
            "Reading a log segment failed; its entries will be copied from peers if" + " possible",
            e);
      }
    }
  }

  private void report(Path file, Segment.Content content) {
    lost.addAndGet(content.lost());
    if (content.gaps().getFirst().to() < content.size()) {
      hasLostRecords = true;
    }
    String aside;
    try {
      aside = Segment.setAside(file, content).toString();
    } catch (IOException e) {
      aside = "nowhere: " + e;
    }
    LOG.atWarn()
        .addKeyValue("file", file)
        .addKeyValue("bytes", content.lost())
        .addKeyValue("aside", aside)
        .log(
            "A log segment is corrupt; the damaged bytes were moved aside and the"
                + " other records kept");
  }

  @Override
  public void append(byte[] record, Completion completion) {
    append(List.of(record), completion);
  }

  @Override
  public void append(List<byte[]> records, Completion completion) {
    for (byte[] record : records) {
      if (record.length > Segment.LARGEST_RECORD) {
        completion.done(new IOException("record too large: " + record.length + " bytes"));
        return;
      }
    }
    disk.submit(new DiskThread.Write(this, records, completion));
  }

  @Override
  public void barrier(Completion completion) {
    append(List.of(), completion);
  }

  @Override
  public boolean isWorthCompacting() {
    return canCompact() && size.get() > compactAt;
  }

  @Override
  public boolean canCompact() {
    return !compacting && trouble().isEmpty();
  }

  @Override
  public void compact(Iterable<byte[]> snapshot) {
    compacting = true;
    disk.submit(new DiskThread.Replace(this, snapshot));
  }

  @Override
  public Optional<String> trouble() {
    return Optional.ofNullable(lastError).map(Throwable::toString).or(disk::error);
  }

  /// Starts a batch, which may retry a failed disk. This and the following methods run on the disk
  /// thread.
  void begin() {
    tried = false;
  }

  /// Buffers a record, flushing the buffer when it is full.
  void write(byte[] record) throws IOException {
    try {
      FileChannel to = ready();
      int framed = Segment.HEADER + record.length;
      if (framed > buffer.remaining()) {
        drain(buffer, to);
      }
      if (framed > buffer.capacity()) {
        var whole = ByteBuffer.allocate(framed);
        Segment.frame(record, whole);
        drain(whole, to);
      } else {
        Segment.frame(record, buffer);
      }
      inSegment += framed;
    } catch (IOException e) {
      fail(e);
      throw e;
    }
  }

  private FileChannel ready() throws IOException {
    FileChannel open = channel;
    if (open != null) {
      return open;
    }
    IOException before = lastError;
    if (tried && before != null) {
      throw before;
    }
    tried = true;
    if (safe > 0) {
      number++;
      safe = 0;
    }
    openSegment();
    return java.util.Objects.requireNonNull(channel);
  }

  /// The end of the file is unknown after a failed write, so it is truncated and the next batch
  /// starts a new segment.
  void fail(IOException cause) {
    lastError = cause;
    tried = true;
    buffer.clear();
    try (FileChannel open = channel) {
      if (open != null) {
        open.truncate(safe);
      }
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
    channel = null;
  }

  /// Syncs everything written so far.
  void force() throws IOException {
    try {
      FileChannel to = ready();
      drain(buffer, to);
      if (inSegment > safe) {
        to.force(false);
        size.addAndGet(inSegment - safe);
        safe = inSegment;
        lastError = null;
      }
    } catch (IOException e) {
      fail(e);
      throw e;
    }
  }

  private static void drain(ByteBuffer bytes, FileChannel to) throws IOException {
    bytes.flip();
    while (bytes.hasRemaining()) {
      to.write(bytes);
    }
    bytes.clear();
  }

  /// Starts a new segment, so that a snapshot can replace the earlier ones.
  void replace(Iterable<byte[]> records) {
    try {
      force();
      closeChannel();
      long last = number;
      number++;
      openSegment();
      disk.background(() -> replaceUpTo(last, records));
    } catch (IOException e) {
      fail(e);
      notCompacted(e);
    }
  }

  private void replaceUpTo(long last, Iterable<byte[]> records) {
    Path draft = folder.resolve("draft");
    try {
      long drafted = write(draft, records);
      long before = 0;
      List<Path> old = segments(folder).stream().filter(file -> isUpTo(file, last)).toList();
      for (Path file : old) {
        before += Files.size(file);
      }
      Files.move(draft, segment(last), StandardCopyOption.ATOMIC_MOVE);
      Segment.syncFolder(folder);
      for (Path file : old) {
        if (!file.equals(segment(last))) {
          Files.delete(file);
        }
      }
      size.addAndGet(drafted - before);
      compactAt = Math.max(SMALLEST_COMPACTION, 4 * drafted);
      compacting = false;
    } catch (IOException e) {
      notCompacted(e);
    }
  }

  private boolean isUpTo(Path file, long last) {
    return file.compareTo(segment(last)) <= 0;
  }

  /// Tries again when the log has grown by a quarter.
  void notCompacted(IOException failure) {
    LOG.atError().addKeyValue("folder", folder).log("Log compaction failed", failure);
    try {
      Files.deleteIfExists(folder.resolve("draft"));
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("folder", folder)
          .log("Deleting a temporary compaction file failed", e);
    }
    compactAt = size.get() + size.get() / 4 + SMALLEST_COMPACTION;
    compacting = false;
  }

  private static long write(Path file, Iterable<byte[]> records) throws IOException {
    try (FileChannel to = PrivateFiles.create(file)) {
      var draft = ByteBuffer.allocate(BUFFER);
      for (byte[] record : records) {
        if (record.length > Segment.LARGEST_RECORD) {
          LOG.atError()
              .addKeyValue("file", file)
              .addKeyValue("bytes", record.length)
              .log("Log compaction skipped a record that is too large");
          continue;
        }
        int framed = Segment.HEADER + record.length;
        if (framed > draft.remaining()) {
          drain(draft, to);
        }
        if (framed > draft.capacity()) {
          var whole = ByteBuffer.allocate(framed);
          Segment.frame(record, whole);
          drain(whole, to);
        } else {
          Segment.frame(record, draft);
        }
      }
      drain(draft, to);
      to.force(true);
      return to.size();
    }
  }

  /// Bytes in the log's files.
  public long size() {
    return size.get();
  }

  /// The corrupt bytes that recovery found.
  public long lost() {
    return lost.get();
  }

  /// Whether recovery has lost more than the end of a segment, which a crash can leave unfinished.
  public boolean hasLostRecords() {
    return hasLostRecords;
  }

  void closeChannel() throws IOException {
    FileChannel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }
}
