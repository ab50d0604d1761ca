package tocsin.storage.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.Encoding;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// The messages of sample replication. A request starts with its type. A response starts with an
/// error message, which is empty on success.
final class Protocol {
  /// [Poll], answered by [Changes].
  static final int POLL = 1;

  /// A stream id and series ids, answered by a WAL record of these series.
  static final int SERIES = 2;

  /// [CopyRequest], answered by [CopyPlan].
  static final int PLAN = 3;

  /// [HeadRange], answered by [HeadPage].
  static final int HEAD = 4;

  /// No content; answered by a list of [BlockInfo].
  static final int BLOCKS = 5;

  /// A block, a file name and an offset, answered by [FilePart].
  static final int FILE = 6;

  /// A response ends with the first element that takes it past this size.
  static final int PAGE_BYTES = 256 << 10;

  private Protocol() {}

  /// Asks for the changes from `position` on, and acknowledges those before it.
  ///
  /// @param streamId the stream that `position` belongs to; it changes with every start of the peer
  /// @param withRecorded whether to include the output of recording rules
  /// @param storedFrom the follower could not store some change before this position. Version 0.2.0
  ///   neither sends nor reads it
  record Poll(
      String follower, long streamId, long position, boolean withRecorded, long storedFrom) {
    static Poll read(ByteIn in) throws CorruptDataException {
      return new Poll(
          in.text(), in.u64(), in.uvarint(), in.u8() != 0, in.hasMore() ? in.uvarint() : 0);
    }

    void write(ByteOut out) {
      out.text(follower).u64(streamId).uvarint(position).u8(withRecorded ? 1 : 0);
      out.uvarint(storedFrom);
    }
  }

  /// A part of a stream. The versions of its corrections come last, where releases up to 0.3.0
  /// neither send nor read them.
  ///
  /// @param gap whether the requested position was unavailable, so that the follower must copy
  /// @param backlogMillis the age of the oldest change that did not fit into this response
  /// @param sources where else the member has samples from. Version 0.2.0 neither sends nor reads
  ///   them
  record Changes(
      long streamId,
      boolean gap,
      long next,
      long backlogMillis,
      Cursor cursor,
      List<Change> changes,
      List<Source> sources) {
    static Changes read(ByteIn in) throws CorruptDataException {
      var page =
          new Changes(
              in.u64(),
              in.u8() != 0,
              in.uvarint(),
              in.uvarint(),
              Cursor.read(in),
              Lists.read(in, Change::read),
              in.hasMore() ? Lists.read(in, Source::read) : List.of());
      for (int i = 0; i < page.changes.size() && in.hasMore(); i++) {
        if (page.changes.get(i) instanceof Change.Samples each && each.isCorrection()) {
          page.changes.set(i, each.withVersion(in.uvarint()));
        }
      }
      return page;
    }

    void write(ByteOut out) {
      cursor.write(out.u64(streamId).u8(gap ? 1 : 0).uvarint(next).uvarint(backlogMillis));
      Lists.write(out, changes, Change::write);
      Lists.write(out, sources, Source::write);
      for (Change change : changes) {
        if (change instanceof Change.Samples each && each.isCorrection()) {
          out.uvarint(each.version());
        }
      }
    }
  }

  /// A store from which a member has received samples, and the time of its cursor when it last did.
  record Source(long storeId, long time) {
    static Source read(ByteIn in) throws CorruptDataException {
      return new Source(in.u64(), in.varint());
    }

    void write(ByteOut out) {
      out.u64(storeId).varint(time);
    }
  }

  /// Begins a copy of what the peer received after `since`.
  ///
  /// @param headStart the requester can take older samples only as blocks
  record CopyRequest(Cursor since, long headStart, List<DeleteRequest> deletions) {
    static CopyRequest read(ByteIn in) throws CorruptDataException {
      return new CopyRequest(Cursor.read(in), in.varint(), Lists.read(in, DeleteRequest::read));
    }

    void write(ByteOut out) {
      since.write(out);
      Lists.write(out.varint(headStart), deletions, DeleteRequest::write);
    }
  }

  /// What to copy.
  ///
  /// @param cursors the points, by member, that the requester will have reached after the copy
  /// @param blockSources the sources of the blocks that may hold samples newer than the cursor,
  ///   including those that the peer has yet to copy
  record CopyPlan(
      HeadRange head,
      Map<String, Cursor> cursors,
      List<String> blockSources,
      List<DeleteRequest> deletions) {
    static CopyPlan read(ByteIn in) throws CorruptDataException {
      return new CopyPlan(
          HeadRange.read(in),
          Cursor.readAll(in),
          Lists.read(in, ByteIn::text),
          Lists.read(in, DeleteRequest::read));
    }

    void write(ByteOut out) {
      head.write(out);
      Cursor.writeAll(cursors, out);
      Lists.writeTexts(out, blockSources);
      Lists.write(out, deletions, DeleteRequest::write);
    }
  }

  /// The chunks that end at or after `from`, of the series with ids in `[firstId, endId)`.
  ///
  /// @param start where the head begins; older samples are in blocks
  record HeadRange(long streamId, long start, long from, int firstId, int endId) {
    static HeadRange read(ByteIn in) throws CorruptDataException {
      return new HeadRange(in.u64(), in.varint(), in.varint(), in.number(), in.number());
    }

    void write(ByteOut out) {
      out.u64(streamId).varint(start).varint(from).uvarint(firstId).uvarint(endId);
    }

    HeadRange startingAt(int id) {
      return new HeadRange(streamId, start, from, id, endId);
    }
  }

  /// The chunks of consecutive series, by series id.
  record HeadPage(int nextId, Map<Integer, List<Chunk>> series) {
    static HeadPage read(ByteIn in) throws CorruptDataException {
      var page = new HeadPage(in.number(), new LinkedHashMap<>());
      while (in.hasMore()) {
        page.series.put(in.number(), Lists.read(in, HeadPage::readChunk));
      }
      return page;
    }

    private static Chunk readChunk(ByteIn in) throws CorruptDataException {
      return Chunk.of(Encoding.of(in.u8()), in.varint(), in.varint(), in.raw(in.count(1)));
    }

    void write(ByteOut out) throws CorruptDataException {
      out.uvarint(nextId);
      for (var each : series.entrySet()) {
        out.uvarint(each.getKey()).uvarint(each.getValue().size());
        for (Chunk chunk : each.getValue()) {
          out.u8(chunk.encoding().id()).varint(chunk.minTime()).varint(chunk.maxTime());
          out.uvarint(chunk.size()).raw(chunk.data());
        }
      }
    }
  }

  /// A block that a member offers.
  ///
  /// @param sources the blocks that were compacted into it, or the block itself
  record BlockInfo(
      String ulid,
      long minTime,
      long maxTime,
      long samples,
      long bytes,
      int chunkFiles,
      List<String> sources) {
    /// The files that a deletion rewrites.
    static final List<String> MUTABLE_FILES = List.of("tombstones", "meta.json");

    private static final Pattern ULID = Pattern.compile("[0-9A-Z]{26}");

    static BlockInfo of(Block block) {
      BlockMeta meta = block.meta();
      String ulid = String.valueOf(block.folder().getFileName());
      return new BlockInfo(
          ulid,
          meta.minTime(),
          meta.maxTime(),
          meta.stats().samples(),
          block.bytes(),
          block.chunkFileCount(),
          meta.sources().isEmpty() ? List.of(ulid) : meta.sources());
    }

    static BlockInfo read(ByteIn in) throws CorruptDataException {
      String ulid = in.text();
      if (!ULID.matcher(ulid).matches()) {
        throw new CorruptDataException("invalid block name");
      }
      return new BlockInfo(
          ulid,
          in.varint(),
          in.varint(),
          in.uvarint(),
          in.uvarint(),
          in.u16(),
          Lists.read(in, ByteIn::text));
    }

    void write(ByteOut out) {
      out.text(ulid).varint(minTime).varint(maxTime).uvarint(samples).uvarint(bytes);
      Lists.writeTexts(out.u16(chunkFiles), sources);
    }

    boolean overlaps(BlockInfo other) {
      return minTime < other.maxTime && other.minTime < maxTime;
    }

    /// The block's files. The mutable ones come last.
    List<String> files() {
      var files = new ArrayList<String>();
      for (int number = 1; number <= chunkFiles; number++) {
        files.add(String.format(Locale.ROOT, "chunks/%06d", number));
      }
      files.add("index");
      files.addAll(MUTABLE_FILES);
      return files;
    }
  }

  /// A part of a file. The last part is empty and carries the checksum of the whole file.
  record FilePart(byte[] bytes, int checksum) {
    static FilePart read(ByteIn in) throws CorruptDataException {
      return new FilePart(in.raw(in.count(1)), in.u32());
    }

    void write(ByteOut out) {
      out.uvarint(bytes.length).raw(bytes).u32(checksum);
    }
  }
}
