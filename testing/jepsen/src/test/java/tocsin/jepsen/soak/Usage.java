package tocsin.jepsen.soak;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.ProcessUsage;

/// Measures what a member holds.
final class Usage {
  /// A log is compacted once an hour, or when it exceeds this size.
  private static final long COMPACTION_BYTES = 1 << 20;

  private static final Pattern ENTRIES =
      Pattern.compile("tocsin_mesh_entries\\{map=\"(.+)\"} (\\S+)");

  private Usage() {}

  /// File descriptors, threads, resident memory, the bytes and files of each directory, and the
  /// entries of each replicated map.
  static Map<String, Long> of(Member member) {
    var usage = new TreeMap<String, Long>();
    long pid = member.daemon().pid();
    usage.put("descriptors", (long) children(new File("/proc/" + pid + "/fd")).size());
    usage.put("threads", (long) children(new File("/proc/" + pid + "/task")).size());
    usage.put("resident bytes", new ProcessUsage(pid).residentMebibytes() << 20);
    for (File top : children(member.folder().toFile())) {
      add(top.isDirectory() ? top.getName() : ".", top, usage);
    }
    for (File map : children(member.folder().resolve("state").toFile())) {
      add("state/" + map.getName(), map, usage);
      long pending = bytesAwaitingCompaction(map);
      usage.merge("state/" + map.getName() + " bytes", -pending, Long::sum);
      usage.merge("state bytes", -pending, Long::sum);
    }
    usage.put("samples bytes", allocatedBytes(member.folder().resolve("samples")));
    ENTRIES
        .matcher(Http.get(member.uri("/metrics")).required().body())
        .results()
        .forEach(
            map -> usage.put(map.group(1) + " entries", (long) Double.parseDouble(map.group(2))));
    return usage;
  }

  /// A map has a snapshot, and a log of the writes since. Their number depends on the speed of the
  /// machine, so they count only beyond what a working compaction allows.
  private static long bytesAwaitingCompaction(File map) {
    return Math.min(
        COMPACTION_BYTES, children(map).stream().sorted().skip(1).mapToLong(File::length).sum());
  }

  /// The head's chunk files are sparse, and have their full length from the start. `du` fails if a
  /// file disappears under it, and still prints the sum.
  private static long allocatedBytes(Path directory) {
    String output = Commands.run(List.of("du", "-s", "-B1", directory.toString())).output();
    return Long.parseLong(output.split("\\s")[0]);
  }

  /// The size of the heap after a full collection. Its classes are listed in a file.
  static long liveBytes(Member member, Path classes) throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String histogram =
        Commands.run(List.of(jcmd, "" + member.daemon().pid(), "GC.class_histogram"))
            .required()
            .strip();
    Files.writeString(classes, histogram);
    return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
  }

  /// The bytes of one class in a file that [#liveBytes] wrote.
  static long bytesOf(Class<?> type, Path classes) throws IOException {
    var row =
        Pattern.compile("(\\d+) +" + Pattern.quote(type.getName()))
            .matcher(Files.readString(classes));
    return row.find() ? Long.parseLong(row.group(1)) : 0;
  }

  private static void add(String name, File file, Map<String, Long> usage) {
    usage.merge(name + " files", 1L, Long::sum);
    usage.merge(name + " bytes", file.isFile() ? file.length() : 0, Long::sum);
    children(file).forEach(child -> add(name, child, usage));
  }

  /// A running member may delete a directory at any time.
  private static List<File> children(File directory) {
    return List.of(Objects.requireNonNullElse(directory.listFiles(), new File[0]));
  }
}
