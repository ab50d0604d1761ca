package tocsin.server.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// Reads this process's CPU limit from Linux control groups. The JVM offers it only rounded up to
/// whole cores.
final class CpuLimit {
  private CpuLimit() {}

  /// The lowest limit of the process's group and its parents, in millicores.
  ///
  /// @param root the root of the file system
  static OptionalInt read(Path root) {
    var limits = new ArrayList<Integer>();
    for (String line : content(root.resolve("proc/self/cgroup")).lines().toList()) {
      String[] fields = line.split(":", 3);
      if (fields.length < 3) {
        continue;
      }
      boolean isVersion2 = fields[1].isEmpty();
      if (!isVersion2 && !List.of(fields[1].split(",", -1)).contains("cpu")) {
        continue;
      }
      // A container may see its own group at the mount point, whatever its path is.
      Path mount = root.resolve(isVersion2 ? "sys/fs/cgroup" : "sys/fs/cgroup/cpu");
      Path group = mount.resolve("." + fields[2]).normalize();
      for (; group != null && group.startsWith(mount); group = group.getParent()) {
        limitOf(group, isVersion2).ifPresent(limits::add);
      }
    }
    return limits.stream().mapToInt(Integer::intValue).min();
  }

  /// Without a limit, the quota is `max` or -1.
  private static OptionalInt limitOf(Path group, boolean isVersion2) {
    String text =
        isVersion2
            ? content(group.resolve("cpu.max"))
            : content(group.resolve("cpu.cfs_quota_us"))
                + " "
                + content(group.resolve("cpu.cfs_period_us"));
    if (!text.matches("\\d{1,9} [1-9]\\d{3,8}")) {
      return OptionalInt.empty();
    }
    String[] quotaAndPeriod = text.split(" ", 2);
    return OptionalInt.of(
        (int) (1_000 * Long.parseLong(quotaAndPeriod[0]) / Long.parseLong(quotaAndPeriod[1])));
  }

  /// Empty if the file cannot be read, as on other systems.
  private static String content(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException _) {
      return "";
    }
  }
}
