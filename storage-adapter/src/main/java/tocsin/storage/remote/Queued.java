package tocsin.storage.remote;

import java.util.Collection;
import java.util.List;
import java.util.function.LongConsumer;
import tocsin.replica.NewerVersionException;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// A queued message.
///
/// @param number its ID in the log
/// @param epoch older epochs are sent first
/// @param shard messages of one shard are sent in order
/// @param newest its highest sample timestamp
/// @param message the compressed request
record Queued(long number, long epoch, int shard, int samples, long newest, byte[] message) {
  private static final int PLAIN = 1;
  private static final int DONE = 2;
  private static final int SHARDED = 3;

  /// Encodes the log record.
  byte[] toRecord() {
    return new ByteOut(message.length + 40)
        .u8(SHARDED)
        .u64(number)
        .u64(epoch)
        .u32(shard)
        .u32(samples)
        .u64(newest)
        .raw(message)
        .toBytes();
  }

  /// The log record that removes messages from the queue.
  static byte[] done(Collection<Queued> messages) {
    var record = new ByteOut(1 + 8 * messages.size()).u8(DONE);
    messages.forEach(each -> record.u64(each.number()));
    return record.toBytes();
  }

  /// Throws [NewerVersionException] if the record has a type that a later release added.
  static void checkFormat(byte[] record) {
    int type = record.length == 0 ? 0 : Byte.toUnsignedInt(record[0]);
    if (type > SHARDED) {
      throw new NewerVersionException("queue record type", type, SHARDED);
    }
  }

  /// Decodes a log record.
  ///
  /// @param done receives the IDs of removed messages
  /// @return the queued message, or nothing for a removal record
  static List<Queued> read(byte[] record, LongConsumer done) throws CorruptDataException {
    checkFormat(record);
    var in = new ByteIn(record);
    int kind = in.u8();
    if (kind == DONE) {
      while (in.hasMore()) {
        done.accept(in.u64());
      }
      return List.of();
    }
    long number = in.u64();
    return switch (kind) {
      // The older, unsharded record type.
      case PLAIN -> {
        int samples = in.u32();
        yield List.of(new Queued(number, 0, 0, samples, 0, in.raw(in.remaining())));
      }
      case SHARDED -> {
        long epoch = in.u64();
        int shard = in.u32();
        int samples = in.u32();
        long newest = in.u64();
        byte[] message = in.raw(in.remaining());
        yield List.of(new Queued(number, epoch, shard, samples, newest, message));
      }
      default -> throw new CorruptDataException("unknown queue record type " + kind);
    };
  }
}
