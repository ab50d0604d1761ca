package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the resource usage of a process from `/proc`.
public record ProcessUsage(long pid) {
  /// User and system time.
  public double cpuSeconds() {
    String stat = read("stat");
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / 100.0;
  }

  /// The current resident size.
  public long residentMebibytes() {
    return mebibytes("VmRSS:");
  }

  /// The part of that which no file backs.
  public long anonymousMebibytes() {
    return mebibytes("RssAnon:");
  }

  /// The largest resident size so far.
  public long peakMebibytes() {
    return mebibytes("VmHWM:");
  }

  private long mebibytes(String field) {
    return read("status")
            .lines()
            .filter(line -> line.startsWith(field))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
            .sum()
        >> 10;
  }

  private String read(String file) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(pid), file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
