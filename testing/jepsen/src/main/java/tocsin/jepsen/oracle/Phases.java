package tocsin.jepsen.oracle;

import io.airlift.compress.v3.xxhash.XxHash64JavaHasher;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Makes Tocsin and Prometheus evaluate each group at the same milliseconds.
///
/// A group's offset within its interval is a hash of its file and name, and the hash depends on the
/// version of Prometheus. So each program gets the names that give the wanted offsets. These are
/// spread evenly, so that some groups fall between the two requests of a scrape.
record Phases(Duration step) {
  static final int GROUPS = 6;

  /// How labels are written before they are hashed.
  enum Encoding {
    /// Each string follows its length: Tocsin, and Prometheus from 2.45.
    LENGTHS,
    /// Each string is followed by 0xff: older versions of Prometheus.
    SEPARATORS
  }

  /// In milliseconds.
  long offset(int group) {
    return step.toMillis() * (2L * group + 1) / (2 * GROUPS);
  }

  String name(int group, Path file, Encoding encoding) {
    for (int attempt = 0; ; attempt++) {
      String name = "group-" + group + "-" + attempt;
      long nanos = Long.remainderUnsigned(hash(file, name, encoding), step.toNanos());
      if (nanos / 1_000_000 == offset(group)) {
        return name;
      }
    }
  }

  private static long hash(Path file, String name, Encoding encoding) {
    var bytes = new ByteArrayOutputStream();
    for (String text : List.of("file", file.toString(), "name", name)) {
      byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
      if (encoding == Encoding.LENGTHS) {
        bytes.write(utf8.length);
      }
      bytes.writeBytes(utf8);
      if (encoding == Encoding.SEPARATORS) {
        bytes.write(0xff);
      }
    }
    return XxHash64JavaHasher.hash(bytes.toByteArray(), 0, bytes.size(), 0);
  }

  /// Moves a timestamp back by a millisecond if it is an evaluation time. It would later lie on the
  /// left edge of a range, which Prometheus 2 includes and Prometheus 3 does not.
  long avoid(long timestamp) {
    long offset = timestamp % step.toMillis();
    boolean onEdge = IntStream.range(0, GROUPS).anyMatch(group -> offset(group) == offset);
    return onEdge ? timestamp - 1 : timestamp;
  }
}
