package tocsin.storage.chunk;

import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// The last chunk of a series, which is still appended to. It is guarded by the series' lock; the
/// result of `view` may be read without it.
public abstract sealed class OpenChunk permits OpenXor, HistogramEncoder {
  /// The time of the first sample.
  protected long minTime;

  /// The time of the last sample.
  protected long maxTime;

  /// The number of samples.
  protected int count;

  /// The chunk's encoding.
  public abstract Encoding encoding();

  /// The current size of the data in bytes.
  public abstract int bytes();

  /// Returns a copy of the current samples, for reading.
  public abstract Chunk view();

  /// Returns the finished chunk, with its sample count in the data.
  public abstract Chunk seal();

  /// Writes the state that `resume` needs.
  public final void saveTo(ByteOut into) {
    into.u8(encoding().id());
    save(into);
  }

  /// Histogram chunks are rebuilt from their samples. That is slower, but they are rare.
  void save(ByteOut into) {
    byte[] data = seal().array();
    into.varint(minTime).varint(maxTime).uvarint(count).uvarint(data.length).raw(data);
  }

  /// Restores a chunk that `saveTo` wrote.
  ///
  /// @param id the encoding, which is the first byte written
  public static OpenChunk resume(int id, ByteIn from) throws CorruptDataException {
    Encoding encoding = Encoding.of(id);
    if (encoding == Encoding.XOR) {
      return new OpenXor(from);
    }
    long minTime = from.varint();
    long maxTime = from.varint();
    int count = from.number();
    var held = new Chunk(encoding, minTime, maxTime, count, from.raw(from.count(1)));
    return encoding == Encoding.HISTOGRAM
        ? OpenHistogram.resume(held)
        : OpenFloatHistogram.resume(held);
  }

  /// The time of the first sample.
  public final long minTime() {
    return minTime;
  }

  /// The time of the last sample.
  public final long maxTime() {
    return maxTime;
  }

  /// The number of samples.
  public final int count() {
    return count;
  }
}
