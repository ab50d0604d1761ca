package tocsin.storage.block;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tocsin.storage.Ulid;
import tocsin.storage.block.BlockVerifier.Depth;

/// File operations on block directories.
public final class BlockFolders {
  private static final String DELETED = ".tmp-for-deletion";

  private BlockFolders() {}

  /// Lists the block directories in `folder`, sorted by name.
  public static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(each -> Ulid.is(String.valueOf(each.getFileName())))
          .filter(each -> Files.exists(each.resolve("meta.json")))
          .sorted()
          .toList();
    }
  }

  /// Removes blocks that a crash left partly written or partly deleted.
  public static void sweep(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> all = Files.list(folder)) {
      for (Path each : all.toList()) {
        String name = String.valueOf(each.getFileName());
        if (name.endsWith(BlockWriter.DRAFT) || name.endsWith(DELETED)) {
          remove(each);
        }
      }
    }
  }

  /// Deletes a block. It is renamed first, so a crash cannot leave a partial block.
  public static void delete(Path block) throws IOException {
    Path aside = block.resolveSibling(block.getFileName() + DELETED);
    Files.move(block, aside, StandardCopyOption.ATOMIC_MOVE);
    remove(aside);
  }

  /// Replaces a small file atomically. Hard links keep the old contents.
  public static void replace(Path file, byte[] bytes) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".tmp");
    Files.write(draft, bytes);
    try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    Path folder = file.getParent();
    if (folder != null) {
      sync(folder);
    }
  }

  /// Makes a directory's entries durable.
  static void sync(Path folder) throws IOException {
    try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  /// Hard-links the files of a block into another directory.
  public static void link(Path block, Path into) throws IOException {
    try (Stream<Path> all = Files.walk(block)) {
      for (Path each : all.sorted().toList()) {
        Path target = into.resolve(block.relativize(each).toString());
        if (Files.isDirectory(each)) {
          Files.createDirectories(target);
        } else {
          Files.createLink(target, each);
        }
      }
    }
  }

  /// Verifies a block whose files are synced, moves it into `folder` and returns its new path.
  public static Path install(Path block, Path folder) throws IOException {
    BlockFormat.check(block);
    BlockVerifier.verify(block, Depth.CONTENTS);
    sync(block.resolve("chunks"));
    sync(block);
    Path target = folder.resolve(String.valueOf(block.getFileName()));
    Files.move(block, target, StandardCopyOption.ATOMIC_MOVE);
    sync(folder);
    return target;
  }

  /// Deletes a directory recursively.
  public static void remove(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  static long size(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      long size = 0;
      for (Path each : all.toList()) {
        size += Files.isRegularFile(each) ? Files.size(each) : 0;
      }
      return size;
    }
  }
}
