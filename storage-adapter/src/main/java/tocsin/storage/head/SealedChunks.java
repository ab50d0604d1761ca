package tocsin.storage.head;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import tocsin.storage.chunk.Chunk;

/// The storage for full head chunks.
public interface SealedChunks extends AutoCloseable {
  /// The file number of a chunk on the heap.
  int NO_FILE = -1;

  /// Leaves chunks on the heap.
  SealedChunks IN_MEMORY =
      new SealedChunks() {
        @Override
        public List<Chunk> keep(List<Chunk> sealed) {
          return sealed;
        }

        @Override
        public void forgetBefore(long timestamp) {}

        @Override
        public void release() {}

        @Override
        public int fileOf(Chunk chunk) {
          return NO_FILE;
        }

        @Override
        public Chunk reopen(Chunk described, int file, int offset, int size) throws IOException {
          throw new IOException("chunks are in memory only");
        }

        @Override
        public void verify() {}

        @Override
        public void sync() {}

        @Override
        public void named(Set<Integer> files) {}

        @Override
        public void close() {}
      };

  /// Stores chunks.
  ///
  /// @return their replacements in the same order, or the originals if they cannot be moved
  List<Chunk> keep(List<Chunk> sealed);

  /// Discards the chunks that end before a time. They stay readable until the second `release` from
  /// now.
  void forgetBefore(long timestamp);

  /// The number of the file that holds a chunk, or `NO_FILE`.
  int fileOf(Chunk chunk);

  /// Restores a chunk that an earlier process stored. One thread does this at start-up, then calls
  /// `verify`.
  ///
  /// @param described the chunk without its data
  /// @throws IOException if it is missing
  Chunk reopen(Chunk described, int file, int offset, int size) throws IOException;

  /// Verifies the restored chunks.
  ///
  /// @throws IOException if a checksum does not match
  void verify() throws IOException;

  /// Makes the stored chunks durable.
  void sync() throws IOException;

  /// Declares the files that the snapshot references. Others are deleted once they are unused.
  void named(Set<Integer> files) throws IOException;

  /// Frees discarded chunks. Call it about once a minute.
  void release();

  @Override
  void close();
}
