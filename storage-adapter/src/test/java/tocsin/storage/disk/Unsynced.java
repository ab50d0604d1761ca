package tocsin.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// How to undo what was written to a file since it was last synced.
final class Unsynced {
  private final List<Write> writes = new ArrayList<>();

  /// The bytes and the file size before a write.
  record Write(long position, byte[] before, long size) {
    static Write of(Path file, long position, long length) throws IOException {
      try (FileChannel reader = FileChannel.open(file, StandardOpenOption.READ)) {
        long size = reader.size();
        var before = ByteBuffer.allocate((int) Math.clamp(size - position, 0, length));
        int got = 0;
        while (before.hasRemaining() && got >= 0) {
          got = reader.read(before, position + before.position());
        }
        return new Write(position, before.array(), size);
      }
    }
  }

  void add(Write write) {
    writes.add(write);
  }

  void loseAnEnd(Path file, Random random) throws IOException {
    int kept = random.nextInt(writes.size() + 1);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      for (Write undo : writes.subList(kept, writes.size()).reversed()) {
        channel.write(ByteBuffer.wrap(undo.before()), undo.position());
        channel.truncate(undo.size());
      }
    }
  }
}
