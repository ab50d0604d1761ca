package tocsin.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NewerFormatException;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;

/// A small file with a version and a checksum, which is replaced atomically.
record StateFile(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);
  private static final int VERSION = 1;

  /// Returns nothing if the file is missing or damaged. That costs a longer copy, and no samples.
  Optional<ByteIn> read() throws IOException {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    byte[] bytes = Files.readAllBytes(path);
    int length = bytes.length - Integer.BYTES;
    if (length < 1
        || new ByteIn(bytes, length, Integer.BYTES).u32() != ByteOut.crc(bytes, 0, length)) {
      LOG.atWarn()
          .addKeyValue("file", path)
          .log("Replication state is damaged; it will be rebuilt from peers");
      return Optional.empty();
    }
    var in = new ByteIn(bytes, 0, length);
    int version = in.u8();
    if (version > VERSION) {
      throw new NewerFormatException(path, "replication state version", version, VERSION);
    }
    return Optional.of(in);
  }

  void write(Consumer<ByteOut> content) throws IOException {
    var out = new ByteOut(256).u8(VERSION);
    content.accept(out);
    Files.createDirectories(Objects.requireNonNull(path.getParent()));
    BlockFolders.replace(path, out.crcSince(0).toBytes());
  }
}
