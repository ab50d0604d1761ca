package tocsin.storage.block;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tocsin.promql.Merging;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// The deleted time ranges of a block, by series. Reads filter them out until the block is
/// rewritten. Immutable.
final class Tombstones {
  static final int MAGIC = 0x0130BA30;
  static final int VERSION = 1;
  private static final int HEAD = 5;
  static final String FILE = "tombstones";

  static final Tombstones NONE = new Tombstones(Map.of());

  private final Map<Long, List<Interval>> bySeries;

  private Tombstones(Map<Long, List<Interval>> bySeries) {
    this.bySeries = bySeries;
  }

  /// An inclusive range of deleted samples.
  record Interval(long from, long to) {
    boolean holds(long timestamp) {
      return timestamp >= from && timestamp <= to;
    }
  }

  /// Reads a block's tombstones. A missing file means that there are none.
  static Tombstones read(Path block) throws IOException {
    Path file = block.resolve(FILE);
    if (!Files.exists(file)) {
      return NONE;
    }
    byte[] bytes = Files.readAllBytes(file);
    if (bytes.length < HEAD + 4) {
      throw new CorruptDataException(file + ": " + bytes.length + " bytes");
    }
    var in = new ByteIn(bytes, 0, bytes.length - 4);
    if (in.u32() != MAGIC || in.u8() != VERSION) {
      throw new CorruptDataException(file + ": not a version 1 tombstones file");
    }
    int crc = new ByteIn(bytes, bytes.length - 4, 4).u32();
    if (crc != ByteOut.crc(bytes, HEAD, bytes.length - HEAD - 4)) {
      throw new CorruptDataException(file + ": the checksum does not match");
    }
    var found = new TreeMap<Long, List<Interval>>();
    while (in.hasMore()) {
      long series = in.uvarint();
      var interval = new Interval(in.varint(), in.varint());
      found.computeIfAbsent(series, _ -> new ArrayList<>()).add(interval);
    }
    return new Tombstones(found);
  }

  /// Replaces a block's tombstones file.
  void write(Path block) throws IOException {
    var out = new ByteOut(1024).u32(MAGIC).u8(VERSION);
    bySeries.forEach((series, intervals) -> {
      for (Interval each : intervals) {
        out.uvarint(series).varint(each.from()).varint(each.to());
      }
    });
    BlockFolders.replace(block.resolve(FILE), out.crcSince(HEAD).toBytes());
  }

  /// Returns a copy with further deleted ranges.
  Tombstones with(Map<Long, Interval> more) {
    var all = new TreeMap<>(bySeries);
    more.forEach((series, interval) -> all.merge(series, List.of(interval), Tombstones::united));
    return new Tombstones(all);
  }

  /// Returns a copy with several further deleted ranges for each series.
  Tombstones withAll(Map<Long, List<Interval>> more) {
    var all = new TreeMap<>(bySeries);
    more.forEach((series, intervals) -> all.merge(series, intervals, Tombstones::united));
    return new Tombstones(all);
  }

  /// Returns sorted, disjoint ranges.
  private static List<Interval> united(List<Interval> some, List<Interval> more) {
    var sorted = new ArrayList<>(some);
    sorted.addAll(more);
    sorted.sort(Comparator.comparingLong(Interval::from));
    var united = new ArrayList<Interval>();
    for (Interval next : sorted) {
      Interval last = united.isEmpty() ? null : united.getLast();
      if (last == null || next.from() - 1 > last.to()) {
        united.add(next);
      } else {
        long to = Math.max(last.to(), next.to());
        united.set(united.size() - 1, new Interval(last.from(), to));
      }
    }
    return united;
  }

  List<Interval> of(long series) {
    return bySeries.getOrDefault(series, List.of());
  }

  int count() {
    return bySeries.values().stream().mapToInt(List::size).sum();
  }

  /// Appends the samples that were not deleted.
  static void filter(SampleBuffer from, List<Interval> deleted, SampleBuffer into) {
    Merging.keep(from, at -> isKept(at, deleted), into);
  }

  static boolean isKept(long timestamp, List<Interval> deleted) {
    for (Interval interval : deleted) {
      if (interval.holds(timestamp)) {
        return false;
      }
    }
    return true;
  }
}
