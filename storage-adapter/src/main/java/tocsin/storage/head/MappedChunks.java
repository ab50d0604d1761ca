package tocsin.storage.head;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.storage.chunk.Chunk;

/// Keeps sealed chunks in memory-mapped files. They are most of the head, and there they cost no
/// garbage collection and are resident only while read.
///
/// A file is deleted once its chunks are truncated and the snapshot no longer references it. While
/// the disk is failing, chunks stay on the heap.
public final class MappedChunks implements SealedChunks {
  private static final Logger LOG = LoggerFactory.getLogger(MappedChunks.class);
  private static final int FILE_BYTES = 32 << 20;
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

  private final Path folder;
  private final int fileBytes;
  private final Counter mapped;
  private final Counter unmapped;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<ChunkFile> full = new ArrayList<>();
  private List<ChunkFile> retiring = new ArrayList<>();
  private List<ChunkFile> retired = new ArrayList<>();
  private @Nullable ChunkFile current;
  private int number;
  private boolean refused;
  private final Map<Integer, ChunkFile> reopened = new HashMap<>();
  private Set<Integer> named = Set.of();

  /// Copied on write.
  private volatile IdentityHashMap<MemorySegment, Integer> numbers = new IdentityHashMap<>();

  private record Place(ChunkFile file, int at) {}

  private MappedChunks(Path folder, int fileBytes, PrometheusRegistry registry) {
    this.folder = folder;
    this.fileBytes = fileBytes;
    mapped =
        Counter.builder()
            .name("prometheus_tsdb_mmap_chunks_total")
            .help("Head chunks moved to memory-mapped files.")
            .register(registry);
    unmapped =
        Counter.builder()
            .name("tocsin_storage_unmapped_chunks_total")
            .help("Head chunks kept on the heap because writing them failed.")
            .register(registry);
    GaugeWithCallback.builder()
        .name("tocsin_storage_mapped_chunks_bytes")
        .help("Size of the head chunks in memory-mapped files.")
        .callback(callback -> callback.call((double) bytes()))
        .register(registry);
  }

  /// Opens a directory of chunk files.
  ///
  /// @throws IOException if it cannot be created or read
  public static MappedChunks open(Path folder, PrometheusRegistry registry) throws IOException {
    return open(folder, FILE_BYTES, registry);
  }

  static MappedChunks open(Path folder, int fileBytes, PrometheusRegistry registry)
      throws IOException {
    Files.createDirectories(folder);
    var chunks = new MappedChunks(folder, fileBytes, registry);
    chunks.number = chunks.left().stream().mapToInt(each -> each + 1).max().orElse(0);
    return chunks;
  }

  /// The numbers of the existing files.
  private List<Integer> left() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> NUMBER.matcher(name).matches())
          .map(Integer::valueOf)
          .toList();
    }
  }

  @Override
  public List<Chunk> keep(List<Chunk> sealed) {
    try {
      Place place = place(sealed);
      if (place == null) {
        unmapped.inc(sealed.size());
        return sealed;
      }
      Chunk[] moved = new Chunk[sealed.size()];
      place.file().write(sealed, place.at(), moved);
      mapped.inc(sealed.size());
      return List.of(moved);
    } catch (IOException e) {
      refuse(e, sealed.size());
      return sealed;
    }
  }

  private void refuse(IOException cause, int chunks) {
    unmapped.inc(chunks);
    lock.lock();
    try {
      retire();
      if (!refused) {
        refused = true;
        LOG.atWarn()
            .addKeyValue("folder", folder)
            .addKeyValue("err", cause)
            .log("Writing head chunks failed; they will stay in memory");
      }
    } finally {
      lock.unlock();
    }
  }

  /// Reserves space for chunks; null while the disk is failing.
  private @Nullable Place place(List<Chunk> chunks) throws IOException {
    long size = ChunkFile.requiredBytes(chunks);
    lock.lock();
    try {
      if (refused || size > fileBytes) {
        return null;
      }
      ChunkFile file = current;
      if (file == null || size > fileBytes - file.used()) {
        file = next();
      }
      return new Place(file, file.take(chunks, size));
    } finally {
      lock.unlock();
    }
  }

  /// Stops writing to the current file, because it is full, truncated or closed by an interrupt.
  private void retire() {
    if (current != null) {
      full.add(current);
      current = null;
    }
  }

  private ChunkFile next() throws IOException {
    retire();
    ChunkFile file = ChunkFile.create(folder, number++, fileBytes);
    number(file);
    current = file;
    return file;
  }

  private void number(ChunkFile file) {
    var more = new IdentityHashMap<>(numbers);
    more.put(file.bytes(), file.number());
    numbers = more;
  }

  @Override
  public int fileOf(Chunk chunk) {
    return chunk.isMapped() ? numbers.getOrDefault(chunk.file(), NO_FILE) : NO_FILE;
  }

  @Override
  public Chunk reopen(Chunk described, int file, int offset, int size) throws IOException {
    ChunkFile from = reopened.get(file);
    if (from == null) {
      from = ChunkFile.reopen(folder, file);
      reopened.put(file, from);
      lock.lock();
      try {
        full.add(from);
        number(from);
      } finally {
        lock.unlock();
      }
    }
    return from.claim(described, offset, size);
  }

  @Override
  public void verify() throws IOException {
    try {
      reopened.values().parallelStream().forEach(MappedChunks::verify);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      reopened.clear();
    }
  }

  private static void verify(ChunkFile file) {
    try {
      file.verify();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void sync() throws IOException {
    for (ChunkFile file : live()) {
      file.sync();
    }
  }

  private List<ChunkFile> live() {
    lock.lock();
    try {
      var live = new ArrayList<ChunkFile>(full);
      live.addAll(retiring);
      live.addAll(retired);
      if (current != null) {
        live.add(current);
      }
      return live;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void named(Set<Integer> files) throws IOException {
    lock.lock();
    try {
      named = Set.copyOf(files);
      var needed = new HashSet<>(named);
      live().forEach(file -> needed.add(file.number()));
      for (int each : left()) {
        if (!needed.contains(each)) {
          Files.deleteIfExists(folder.resolve(String.valueOf(each)));
        }
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void forgetBefore(long timestamp) {
    lock.lock();
    try {
      retire();
      for (ChunkFile file : full) {
        if (file.maxTime() < timestamp) {
          retiring.add(file);
        }
      }
      full.removeAll(retiring);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void release() {
    List<ChunkFile> over;
    Set<Integer> needed;
    lock.lock();
    try {
      refused = false;
      over = retired;
      retired = retiring;
      retiring = new ArrayList<>();
      needed = named;
      var left = new IdentityHashMap<>(numbers);
      over.forEach(file -> left.remove(file.bytes()));
      numbers = left;
    } finally {
      lock.unlock();
    }
    over.forEach(file -> close(file, !needed.contains(file.number())));
  }

  private static void close(ChunkFile file, boolean delete) {
    try {
      file.close(delete);
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e).log("Closing a chunk file failed");
    }
  }

  long bytes() {
    return live().stream().mapToLong(ChunkFile::used).sum();
  }

  @Override
  public void close() {
    forgetBefore(Long.MAX_VALUE);
    release();
    release();
  }
}
