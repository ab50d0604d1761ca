package tocsin.jepsen.soak;

import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.ProcessUsage;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Measures what a member holds.
final class Usage {
    private Usage() {}

    /// File descriptors, threads, resident memory, and the bytes and files of each directory.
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
        }
        usage.put("samples bytes", allocatedBytes(member.folder().resolve("samples")));
        return usage;
    }

    /// The head's chunk files are sparse, and have their full length from the start. `du` fails if
    /// a file disappears under it, and still prints the sum.
    private static long allocatedBytes(Path directory) {
        String output = Commands.run(List.of("du", "-s", "-B1", directory.toString())).output();
        return Long.parseLong(output.split("\\s")[0]);
    }

    /// The size of the heap after a full collection.
    static long liveBytes(Member member) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String histogram =
                Commands.run(List.of(jcmd, "" + member.daemon().pid(), "GC.class_histogram"))
                        .required()
                        .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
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
