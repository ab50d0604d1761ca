package tocsin.storage.wal;

import java.io.IOException;
import tocsin.storage.codec.ByteOut;

/// The write-ahead log, as the head uses it.
public interface LogSink {
  /// A log that keeps nothing, for stores in memory only.
  LogSink NONE =
      new LogSink() {
        @Override
        public long append(ByteOut record) {
          return 0;
        }

        @Override
        public long last() {
          return 0;
        }

        @Override
        public void await(long position) {}
      };

  /// Buffers a record after all earlier ones.
  ///
  /// @return the position to pass to `await`
  /// @throws IOException if the buffer is full because the disk is failing
  long append(ByteOut record) throws IOException;

  /// The position of the last record appended.
  long last();

  /// Blocks until all records up to a position are written.
  ///
  /// @throws IOException if the write fails; the records stay buffered
  void await(long position) throws IOException;
}
