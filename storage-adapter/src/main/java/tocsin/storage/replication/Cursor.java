package tocsin.storage.replication;

import java.util.HashMap;
import java.util.Map;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// A point in the history of a member's store.
///
/// @param storeId a random number that changes when the member loses its disk
/// @param time in milliseconds, on the monotonic clock of the member's [ArrivalIndex]
/// @param activeSeconds in how many seconds so far the store received samples of clients
record Cursor(long storeId, long time, long activeSeconds) {
  /// The cursor for a store from which nothing was copied yet.
  static final Cursor NONE = new Cursor(0, 0, 0);

  static Cursor read(ByteIn in) throws CorruptDataException {
    return new Cursor(in.u64(), in.varint(), in.uvarint());
  }

  void write(ByteOut out) {
    out.u64(storeId).varint(time).uvarint(activeSeconds);
  }

  static Map<String, Cursor> readAll(ByteIn in) throws CorruptDataException {
    var cursors = new HashMap<String, Cursor>();
    for (int left = in.count(1); left > 0; left--) {
      cursors.put(in.text(), read(in));
    }
    return cursors;
  }

  static void writeAll(Map<String, Cursor> cursors, ByteOut out) {
    out.uvarint(cursors.size());
    cursors.forEach((member, cursor) -> cursor.write(out.text(member)));
  }
}
