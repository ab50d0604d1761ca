package tocsin.storage.head;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.OpenChunk;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// Writes the checksummed sections of a head snapshot.
///
/// Each label string is written once and then referenced by number. The strings are interned, so
/// lookup is by identity.
final class SnapshotWriter {
  private static final int SECTION = 1 << 20;

  private final FileChannel channel;
  private final SealedChunks chunks;
  private final IdentityHashMap<String, Integer> numbers = new IdentityHashMap<>();
  private final Set<Integer> files = new HashSet<>();
  private final ByteOut section = new ByteOut(2 * SECTION);
  private final ByteOut words = new ByteOut(SECTION);
  private final ByteOut body = new ByteOut(2 * SECTION);
  private int newWords;
  private int series;

  SnapshotWriter(FileChannel channel, SealedChunks chunks) {
    this.channel = channel;
    this.chunks = chunks;
  }

  /// The chunk files that the snapshot references.
  Set<Integer> files() {
    return files;
  }

  void add(MemSeries one, MemSeries.State state) {
    series++;
    body.uvarint(one.id()).u64(one.hash()).uvarint(one.labels().size());
    one.labels().forEachLabel((name, value) -> body.uvarint(number(name)).uvarint(number(value)));
    body.varint(state.endsAt()).uvarint(state.sealed().length);
    for (Chunk chunk : state.sealed()) {
      add(chunk);
    }
    OpenChunk open = state.open();
    if (open == null) {
      body.u8(0);
    } else {
      open.saveTo(body);
    }
    if (state.late() == null) {
      body.uvarint(0);
    } else {
      state.late().save(body);
    }
  }

  private int number(String word) {
    Integer known = numbers.get(word);
    if (known != null) {
      return known;
    }
    int number = numbers.size();
    numbers.put(word, number);
    words.text(word);
    newWords++;
    return number;
  }

  private void add(Chunk chunk) {
    body.u8(chunk.encoding().id()).varint(chunk.minTime());
    body.uvarint(chunk.maxTime() - chunk.minTime()).uvarint(chunk.count());
    int file = chunks.fileOf(chunk);
    if (file != SealedChunks.NO_FILE) {
      files.add(file);
      body.uvarint(file + 1L).uvarint(chunk.offset()).uvarint(chunk.size());
      return;
    }
    try {
      body.uvarint(0).uvarint(chunk.size()).raw(chunk.data());
    } catch (CorruptDataException e) {
      throw new IllegalStateException("a chunk of the head was unmapped", e);
    }
  }

  /// Flushes if a full section is buffered.
  void flushMany() throws IOException {
    if (body.size() >= SECTION) {
      flush();
    }
  }

  void flush() throws IOException {
    section.clear().u8(HeadImage.SERIES).uvarint(newWords).uvarint(series);
    section.raw(words.array(), 0, words.size()).raw(body.array(), 0, body.size());
    words.clear();
    body.clear();
    newWords = 0;
    series = 0;
    write(section);
  }

  void exemplars(Exemplars all) throws IOException {
    section.clear().u8(HeadImage.EXEMPLARS);
    all.each((of, one) -> {
      HeadImage.write(section, of);
      HeadImage.write(section, one.labels());
      section.f64(one.value()).varint(one.timestampMillis());
    });
    write(section);
  }

  /// Writes a section, preceded by its length and checksum.
  void write(ByteOut payload) throws IOException {
    var head = new ByteOut(8).u32(payload.size());
    head.u32(ByteOut.crc(payload.array(), 0, payload.size()));
    for (ByteOut part : List.of(head, payload)) {
      var bytes = ByteBuffer.wrap(part.array(), 0, part.size());
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
    }
  }
}
