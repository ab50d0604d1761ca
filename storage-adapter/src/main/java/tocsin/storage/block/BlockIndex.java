package tocsin.storage.block;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.roaringbitmap.RoaringBitmap;
import tocsin.labels.Labels;
import tocsin.promql.source.CancellationCheck;
import tocsin.storage.block.IndexWriter.ChunkRef;
import tocsin.storage.block.Mapped.Cursor;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.match.SearchableIndex;
import tocsin.storage.match.ValueTest;

/// The memory-mapped index of a block. The heap holds only the offsets of symbols and of every 32nd
/// value of each label.
///
/// The labels are in it twice: as symbols that the series refer to, and as postings. [#recover]
/// does without either.
final class BlockIndex implements SearchableIndex {
  private static final int TOC = 52;
  private static final int SAMPLED = 32;
  private static final int HEADER = 5;
  private static final int SERIES_ALIGNMENT = 16;

  private final Mapped file;
  private final int[] symbols;
  private final long symbolsAt;
  private final Map<String, LabelValues> names = new LinkedHashMap<>();
  private final RoaringBitmap all;
  private final Lost lost;
  private final Map<Long, String> recoveredSymbols = new HashMap<>();
  private final Map<String, Set<String>> recoveredValues = new HashMap<>();

  /// The part of the file that is not read.
  private enum Lost {
    NOTHING,
    SYMBOLS,
    POSTINGS,
    EVERYTHING
  }

  /// The offsets of the symbols and of the postings offset table.
  private record Toc(long symbolsAt, long tableAt) {
    static Toc read(Mapped file) throws CorruptDataException {
      var in = new ByteIn(file.checked(file.size() - TOC, TOC - 4));
      long symbolsAt = in.u64();
      in.skip(4 * 8);
      return new Toc(symbolsAt, in.u64());
    }
  }

  /// The offsets of a label's values in the postings offset table.
  private static final class LabelValues {
    private int[] sampled = new int[4];
    private int count;
    private long end;

    void add(long at) {
      if (count % SAMPLED == 0) {
        int index = count / SAMPLED;
        if (index == sampled.length) {
          sampled = Arrays.copyOf(sampled, 2 * index);
        }
        sampled[index] = (int) at;
      }
      count++;
    }
  }

  private BlockIndex(Mapped file, Lost lost) throws CorruptDataException {
    this.file = file;
    this.lost = lost;
    symbolsAt = lost == Lost.NOTHING ? Toc.read(file).symbolsAt() : HEADER;
    symbols = lost == Lost.SYMBOLS ? new int[0] : readSymbols();
    all = lost == Lost.POSTINGS ? scanSeries() : readTable(Toc.read(file).tableAt());
  }

  /// An index without series.
  private BlockIndex(Mapped file) {
    this.file = file;
    lost = Lost.EVERYTHING;
    symbolsAt = HEADER;
    symbols = new int[0];
    all = new RoaringBitmap();
  }

  static BlockIndex open(Mapped file) throws CorruptDataException {
    if (file.size() < HEADER + TOC || file.u32(0) != IndexWriter.MAGIC) {
      throw file.wrong("not an index file");
    }
    if (file.u8(4) != 2) {
      throw file.wrong("unsupported index version " + file.u8(4) + ", only 2 can be read");
    }
    return new BlockIndex(file, Lost.NOTHING);
  }

  /// Opens as much of a file as its checksums confirm, which may be nothing.
  static BlockIndex recover(Mapped file) {
    boolean hasSymbols = hasSymbols(file);
    try {
      file.checkSection(Toc.read(file).tableAt());
      var index = new BlockIndex(file, hasSymbols ? Lost.NOTHING : Lost.SYMBOLS);
      if (hasSymbols) {
        index.verifyPostings();
      } else {
        index.recoverSymbols();
      }
      return index;
    } catch (CorruptDataException | InternalError _) {
      return hasSymbols ? withoutPostings(file) : new BlockIndex(file);
    }
  }

  /// Like [#recover], for a file that was damaged while it was open.
  BlockIndex recovered() {
    return recover(file.remapped());
  }

  private static boolean hasSymbols(Mapped file) {
    try {
      file.checkSection(HEADER);
      return true;
    } catch (CorruptDataException | InternalError _) {
      return false;
    }
  }

  private static BlockIndex withoutPostings(Mapped file) {
    try {
      return new BlockIndex(file, Lost.POSTINGS);
    } catch (CorruptDataException | InternalError _) {
      return new BlockIndex(file);
    }
  }

  /// Reads the series that follow the symbols, up to the first thing that is not one.
  private RoaringBitmap scanSeries() throws CorruptDataException {
    var ids = new RoaringBitmap();
    long at = file.checkSection(symbolsAt);
    try {
      while (true) {
        int id = (int) Math.ceilDiv(at, SERIES_ALIGNMENT);
        labels(entry(id))
            .forEachLabel((name, value) ->
                recoveredValues.computeIfAbsent(name, _ -> new HashSet<>()).add(value));
        ids.add(id);
        Cursor cursor = entryAt(id);
        long length = cursor.uvarint();
        at = cursor.position() + length + 4;
      }
    } catch (CorruptDataException _) {
      return ids;
    }
  }

  /// Postings are sorted by label name, so the n-th list with a series names its n-th label.
  private void recoverSymbols() throws CorruptDataException {
    int[] labelsSeen = new int[all.getCardinality()];
    int[] ids = all.toArray();
    for (var name : names.entrySet()) {
      each(
          name.getValue(),
          first(name.getValue()),
          (value, postings) -> {
            var series = new RoaringBitmap();
            addPostings(postings, series);
            for (int id : series) {
              recoverLabel(id, labelsSeen[Arrays.binarySearch(ids, id)]++, name.getKey(), value);
            }
            return true;
          });
    }
  }

  private void recoverLabel(int id, int position, String name, String value) {
    try {
      ByteIn in = entry(id);
      for (int i = 1 + 2 * position; i > 0; i--) {
        in.uvarint();
      }
      recoveredSymbols.put(in.uvarint(), name);
      recoveredSymbols.put(in.uvarint(), value);
    } catch (CorruptDataException _) {
      // Reads skip this series, so it needs no symbols.
    }
  }

  /// Verifies the symbols and the postings offset table, which are too large for each read to do
  /// so.
  void verifyTables() throws CorruptDataException {
    file.checkSection(symbolsAt);
    file.checkSection(Toc.read(file).tableAt());
  }

  void verifyPostings() throws CorruptDataException {
    for (LabelValues values : names.values()) {
      each(
          values,
          first(values),
          (_, postings) -> {
            file.checkSection(postings);
            return true;
          });
    }
  }

  /// If false, it cannot be searched, and [#all] may lack series.
  boolean hasPostings() {
    return lost == Lost.NOTHING || lost == Lost.SYMBOLS;
  }

  private int[] readSymbols() throws CorruptDataException {
    long count = file.u32(symbolsAt + 4) & 0xffffffffL;
    if (count > Math.min(file.size(), Integer.toUnsignedLong(file.u32(symbolsAt)))) {
      throw file.wrong(count + " symbols");
    }
    int[] places = new int[(int) count];
    Cursor cursor = file.at(symbolsAt + 8);
    for (int i = 0; i < places.length; i++) {
      places[i] = (int) (cursor.position() - symbolsAt);
      cursor.skipText();
    }
    return places;
  }

  private String symbol(long number) throws CorruptDataException {
    if (number < 0 || number >= symbols.length) {
      return Optional.ofNullable(recoveredSymbols.get(number))
          .orElseThrow(() -> file.wrong("symbol " + number + " of " + symbols.length));
    }
    return file.at(symbolsAt + (symbols[(int) number] & 0xffffffffL)).text();
  }

  /// Scans the postings offset table, and returns the ids of all series.
  private RoaringBitmap readTable(long tableAt) throws CorruptDataException {
    long count = file.u32(tableAt + 4) & 0xffffffffL;
    Cursor cursor = file.at(tableAt + 8);
    RoaringBitmap everything = new RoaringBitmap();
    for (long i = 0; i < count; i++) {
      long at = cursor.position();
      cursor.u8();
      String name = cursor.text();
      cursor.skipText();
      long postings = cursor.uvarint();
      if (name.isEmpty()) {
        addPostings(postings, everything);
      } else {
        LabelValues values = names.computeIfAbsent(name, _ -> new LabelValues());
        values.add(at);
        values.end = cursor.position();
      }
    }
    return everything;
  }

  private void addPostings(long at, RoaringBitmap into) throws CorruptDataException {
    file.checkSection(at);
    long count = file.u32(at + 4) & 0xffffffffL;
    if (count > file.size() / 4) {
      throw file.wrong("invalid postings list of " + count + " series");
    }
    for (long i = 0; i < count; i++) {
      into.add(file.u32(at + 8 + 4 * i));
    }
  }

  @Override
  public RoaringBitmap all() {
    return all;
  }

  Set<String> labelNames() {
    return hasPostings() ? names.keySet() : recoveredValues.keySet();
  }

  /// Receives each value of a label with the offset of its postings, in order.
  @FunctionalInterface
  private interface Values {
    /// Returns whether to continue.
    boolean take(String value, long postings) throws CorruptDataException;
  }

  private void each(LabelValues values, long from, Values consumer) throws CorruptDataException {
    Cursor cursor = file.at(from);
    boolean more = true;
    while (more && cursor.position() < values.end) {
      cursor.u8();
      cursor.skipText();
      String value = cursor.text();
      more = consumer.take(value, cursor.uvarint());
    }
  }

  List<String> labelValues(String name) throws CorruptDataException {
    var all = new ArrayList<>(recoveredValues.getOrDefault(name, Set.of()));
    LabelValues values = names.get(name);
    if (values != null) {
      each(values, first(values), (value, _) -> all.add(value));
    }
    return all;
  }

  private static long first(LabelValues values) {
    return values.sampled[0] & 0xffffffffL;
  }

  @Override
  public RoaringBitmap having(String name) {
    var union = new RoaringBitmap();
    LabelValues values = names.get(name);
    try {
      if (values != null) {
        each(
            values,
            first(values),
            (_, postings) -> {
              addPostings(postings, union);
              return true;
            });
      }
    } catch (CorruptDataException e) {
      throw new UncheckedIOException(e);
    }
    return union;
  }

  @Override
  public void addNamed(ValueTest test, RoaringBitmap into, CancellationCheck cancellationCheck) {
    LabelValues values = names.get(test.name());
    Set<String> words = test.words();
    if (values == null) {
      return;
    }
    try {
      if (words == null) {
        each(
            values,
            first(values),
            (value, postings) -> {
              cancellationCheck.spend(ValueTest.WORK);
              if (test.names(value)) {
                addPostings(postings, into);
              }
              return true;
            });
        return;
      }
      for (String word : words) {
        cancellationCheck.spend(ValueTest.WORK);
        addValue(values, word, into);
      }
    } catch (CorruptDataException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addValue(LabelValues values, String word, RoaringBitmap into)
      throws CorruptDataException {
    int low = 0;
    int high = (values.count - 1) / SAMPLED;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      Cursor cursor = file.at(values.sampled[middle] & 0xffffffffL);
      cursor.u8();
      cursor.skipText();
      if (Labels.BYTE_ORDER.compare(cursor.text(), word) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    each(
        values,
        values.sampled[low] & 0xffffffffL,
        (value, postings) -> {
          int order = Labels.BYTE_ORDER.compare(value, word);
          if (order == 0) {
            addPostings(postings, into);
          }
          return order < 0;
        });
  }

  /// @param shared may replace the labels with equal ones
  BlockSeries series(int id, Block block, UnaryOperator<Labels> shared)
      throws CorruptDataException {
    ByteIn in = entry(id);
    Labels labels = labels(in);
    List<ChunkRef> chunks = chunks(in, Long.MIN_VALUE, Long.MAX_VALUE);
    long minTime = chunks.isEmpty() ? Long.MAX_VALUE : chunks.getFirst().minTime();
    long maxTime = chunks.isEmpty() ? Long.MIN_VALUE : chunks.getLast().maxTime();
    return new BlockSeries(shared.apply(labels), block, id, minTime, maxTime);
  }

  private Labels labels(ByteIn in) throws CorruptDataException {
    String[] pairs = new String[2 * in.count(2)];
    for (int i = 0; i < pairs.length; i++) {
      pairs[i] = symbol(in.uvarint());
    }
    return Labels.ofSorted(pairs);
  }

  /// The chunks of a series that overlap a range. They are read again each time, because a rule
  /// over a month would otherwise hold a thousand references for each series.
  List<ChunkRef> chunks(int id, long fromExclusive, long toInclusive) throws CorruptDataException {
    ByteIn in = entry(id);
    for (int i = 2 * in.count(2); i > 0; i--) {
      in.uvarint();
    }
    return chunks(in, fromExclusive, toInclusive);
  }

  private Cursor entryAt(int id) {
    return file.at(SERIES_ALIGNMENT * Integer.toUnsignedLong(id));
  }

  private ByteIn entry(int id) throws CorruptDataException {
    Cursor cursor = entryAt(id);
    long length = cursor.uvarint();
    return new ByteIn(file.checked(cursor.position(), length));
  }

  private static List<ChunkRef> chunks(ByteIn in, long fromExclusive, long toInclusive)
      throws CorruptDataException {
    int count = in.count(3);
    var chunks = new ArrayList<ChunkRef>();
    long maxTime = 0;
    long ref = 0;
    for (int i = 0; i < count; i++) {
      long minTime = i == 0 ? in.varint() : maxTime + in.uvarint();
      if (minTime > toInclusive) {
        break;
      }
      maxTime = minTime + in.uvarint();
      ref = i == 0 ? in.uvarint() : ref + in.varint();
      if (maxTime > fromExclusive) {
        chunks.add(new ChunkRef(minTime, maxTime, ref));
      }
    }
    return chunks;
  }
}
