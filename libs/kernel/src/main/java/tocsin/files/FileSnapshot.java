package tocsin.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The files that one load of a configuration has read, so that it can be repeated after they have
/// changed. `TextFiles` and `Globs` read through the snapshot of their thread: it supplies what it
/// has, and records the rest. Credential files are not read that way. Not thread-safe.
///
/// @param contents by absolute path
/// @param matches the paths that each pattern has matched
public record FileSnapshot(Map<String, byte[]> contents, Map<String, List<String>> matches) {
  private static final ScopedValue<FileSnapshot> CURRENT = ScopedValue.newInstance();

  private static final String IN = " in ";

  /// A pattern, and the files that it has matched.
  public record Search(String glob, Path folder, Set<String> matched) {}

  /// An empty snapshot, through which the current files are read.
  public FileSnapshot() {
    this(new TreeMap<>(), new TreeMap<>());
  }

  /// The snapshot through which this thread reads, or else a new one.
  public static FileSnapshot currentOrEmpty() {
    return CURRENT.orElse(new FileSnapshot());
  }

  /// Runs a load that reads through this snapshot.
  public <T, X extends Throwable> T call(ScopedValue.CallableOp<T, X> load) throws X {
    return ScopedValue.where(CURRENT, this).call(load);
  }

  /// Runs a task that reads through this snapshot.
  public void run(Runnable task) {
    ScopedValue.where(CURRENT, this).run(task);
  }

  /// Whether this thread would read the file from a snapshot, and not from the disk.
  public static boolean supplies(Path file) {
    return CURRENT.isBound() && CURRENT.get().contents.containsKey(key(file));
  }

  /// The content of a file, from the snapshot or else from `disk`.
  public static byte[] content(Path file, ScopedValue.CallableOp<byte[], IOException> disk)
      throws IOException {
    return CURRENT.isBound() ? getOrRead(CURRENT.get().contents, key(file), disk) : disk.call();
  }

  /// The files that a pattern matches, from the snapshot or else from `disk`.
  public static List<Path> matching(
      String glob, Path folder, ScopedValue.CallableOp<List<Path>, IOException> disk)
      throws IOException {
    if (!CURRENT.isBound()) {
      return disk.call();
    }
    List<String> names =
        getOrRead(
            CURRENT.get().matches,
            glob + IN + folder,
            () -> disk.call().stream().map(Path::toString).toList());
    return names.stream().map(Path::of).toList();
  }

  /// Whether it has every file of another snapshot, with the same content.
  public boolean includes(FileSnapshot other) {
    return other.contents.entrySet().stream()
        .allMatch(file -> Arrays.equals(file.getValue(), contents.get(file.getKey())));
  }

  /// The patterns that the load has searched for.
  public List<Search> searches() {
    var searches = new ArrayList<Search>();
    matches.forEach((key, names) -> {
      int at = key.lastIndexOf(IN);
      searches.add(
          new Search(
              key.substring(0, at), Path.of(key.substring(at + IN.length())), Set.copyOf(names)));
    });
    return searches;
  }

  private static String key(Path file) {
    return file.toAbsolutePath().toString();
  }

  private static <T> T getOrRead(
      Map<String, T> known, String key, ScopedValue.CallableOp<T, IOException> disk)
      throws IOException {
    T value = known.get(key);
    if (value == null) {
      value = disk.call();
      known.put(key, value);
    }
    return value;
  }
}
