package tocsin.storage.head;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.replica.NewerVersionException;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.Encoding;
import tocsin.storage.chunk.OpenChunk;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.Exemplars.Exemplar;

/// Loads a snapshot into an empty head.
final class SnapshotReader {
  private final Head head;
  private final HeadImage.Taker consumer;
  private final Window window;
  private final List<String> words = new ArrayList<>();
  private final Set<String> usedWords = new HashSet<>();
  private final Set<Integer> files = new HashSet<>();

  SnapshotReader(Head head, HeadImage.Taker consumer) {
    this.head = head;
    this.consumer = consumer;
    this.window = head.bounds().replay();
  }

  /// The chunk files that the snapshot references.
  Set<Integer> files() {
    return files;
  }

  void readAll(SnapshotSections sections) throws IOException {
    while (true) {
      ByteIn in = sections.next();
      if (in == null) {
        throw new CorruptDataException("the end marker is missing");
      }
      int type = in.u8();
      if (type > HeadImage.END) {
        throw new NewerVersionException("section type", type, HeadImage.END);
      }
      switch (type) {
        case HeadImage.SERIES -> series(in);
        case HeadImage.EXEMPLARS -> exemplars(in);
        case HeadImage.END -> {
          window.close();
          return;
        }
        default -> throw new CorruptDataException("unknown section type");
      }
    }
  }

  private void series(ByteIn in) throws IOException {
    int firstWord = words.size();
    long unloaded = head.unloadedBytes();
    int newWords = in.number();
    int count = in.number();
    for (int i = 0; i < newWords; i++) {
      words.add(in.text());
    }
    for (int i = 0; i < count; i++) {
      oneSeries(in);
    }
    if (head.unloadedBytes() > unloaded) {
      dropUnusedSymbols(firstWord);
    }
    usedWords.clear();
  }

  /// The symbols of skipped series could fill the heap by themselves. A later series that uses one
  /// is skipped too.
  private void dropUnusedSymbols(int from) {
    for (int i = from; i < words.size(); i++) {
      if (!usedWords.contains(words.get(i))) {
        words.set(i, "");
      }
    }
  }

  private void oneSeries(ByteIn in) throws IOException {
    int id = in.number();
    long hash = in.u64();
    String[] pairs = new String[2 * in.count(2)];
    for (int i = 0; i < pairs.length; i++) {
      pairs[i] = word(in.number());
    }
    long endsAt = in.varint();
    var state = new MemSeries.State(sealed(in), open(in), LateSamples.resume(in), endsAt);
    if (head.unloadedBytes() > 0 && Arrays.asList(pairs).contains("")) {
      head.skipStored(id);
      return;
    }
    Labels labels = Labels.ofSorted(pairs);
    if (!head.admitStored(id, labels)) {
      return;
    }
    MemSeries series = head.restore(id, labels, LabelKey.of(labels, hash));
    series.resume(state);
    Collections.addAll(usedWords, pairs);
    if (state.open() != null && state.open().encoding() != Encoding.XOR) {
      head.reserveHistogram(series, 0);
    }
    consumer.take(series, took(state));
  }

  /// Extends the window by a series' samples, and returns its last in-order timestamp.
  private long took(MemSeries.State state) {
    long end = Long.MIN_VALUE;
    for (Chunk chunk : state.sealed()) {
      window.took(chunk.minTime());
      window.took(chunk.maxTime());
      end = chunk.maxTime();
    }
    OpenChunk open = state.open();
    if (open != null) {
      window.took(open.minTime());
      window.took(open.maxTime());
      end = open.maxTime();
    }
    LateSamples late = state.late();
    for (int i = 0; late != null && i < late.size(); i++) {
      window.took(late.timestamp(i));
    }
    return end;
  }

  private String word(int number) throws CorruptDataException {
    if (number >= words.size()) {
      throw new CorruptDataException("invalid symbol " + number + " of " + words.size());
    }
    return words.get(number);
  }

  /// Skips chunks that have since been written to blocks.
  private Chunk[] sealed(ByteIn in) throws IOException {
    int count = in.count(6);
    var chunks = new ArrayList<Chunk>(count);
    for (int i = 0; i < count; i++) {
      Chunk chunk = chunk(in);
      if (chunk.maxTime() >= head.bounds().notBefore()) {
        chunks.add(chunk);
      }
    }
    return chunks.toArray(Chunk[]::new);
  }

  private Chunk chunk(ByteIn in) throws IOException {
    Encoding encoding = Encoding.of(Encoding.requireNotNewer(in.u8()));
    long minTime = in.varint();
    long maxTime = minTime + in.uvarint();
    int count = in.number();
    int file = in.number() - 1;
    if (file == SealedChunks.NO_FILE) {
      return new Chunk(encoding, minTime, maxTime, count, in.raw(in.count(1)));
    }
    files.add(file);
    var described = new Chunk(encoding, minTime, maxTime, count, new byte[0]);
    return head.sealed().reopen(described, file, in.number(), in.number());
  }

  private @Nullable OpenChunk open(ByteIn in) throws CorruptDataException {
    int encoding = Encoding.requireNotNewer(in.u8());
    OpenChunk open = encoding == 0 ? null : OpenChunk.resume(encoding, in);
    return open != null && open.maxTime() < head.bounds().notBefore() ? null : open;
  }

  private void exemplars(ByteIn in) throws CorruptDataException {
    while (in.hasMore()) {
      Labels of = HeadImage.readLabels(in);
      Labels own = HeadImage.readLabels(in);
      head.exemplars().add(of, new Exemplar(own, in.f64(), in.varint()));
    }
  }
}
