package tocsin.gotemplate.value;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Reads abbreviations from the system's zone files, if present. Java's localized names differ from
/// those that Go prints.
final class ZoneFiles {
  private static final Path FOLDER = Path.of("/usr/share/zoneinfo");
  private static final long MAX_BYTES = 1 << 20;
  private static final int HEADER = 44;

  /// One entry for each zone there is: bounded by the database.
  private static final ConcurrentHashMap<String, Optional<Zone>> ZONES = new ConcurrentHashMap<>();

  private ZoneFiles() {}

  /// The abbreviation and offset after each transition.
  private record Zone(long[] transitions, String[] names, int[] offsets, String first) {
    /// The abbreviation at a time. After the last transition it is the latest one with the same UTC
    /// offset. The daylight saving flag is not usable: Java and IANA disagree on Ireland.
    String at(long second, int offset) {
      int last = Arrays.binarySearch(transitions, second);
      int index = last >= 0 ? last : -last - 2;
      if (index < 0) {
        return first;
      }
      for (int i = index; index == names.length - 1 && i >= 0; i--) {
        if (offsets[i] == offset) {
          return names[i];
        }
      }
      return names[index];
    }
  }

  static Optional<String> abbreviation(String zone, long second, int offset) {
    return ZONES.computeIfAbsent(zone, ZoneFiles::read).map(read -> read.at(second, offset));
  }

  private static Optional<Zone> read(String zone) {
    Path file = FOLDER.resolve(zone).normalize();
    if (!file.startsWith(FOLDER)) {
      return Optional.empty();
    }
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
        return Optional.empty();
      }
      return parse(ByteBuffer.wrap(Files.readAllBytes(file)));
    } catch (IOException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  /// The second block of the file, whose times have eight bytes.
  private static Optional<Zone> parse(ByteBuffer file) {
    if (file.getInt(0) != 0x545a6966 || file.get(4) < '2') {
      return Optional.empty();
    }
    int start = HEADER + sizeOf(file, 0, 4);
    int transitions = file.getInt(start + 32);
    int types = file.getInt(start + 36);
    int chars = file.getInt(start + 40);
    int times = start + HEADER;
    int indices = times + 8 * transitions;
    int infos = indices + transitions;
    int texts = infos + 6 * types;
    long[] at = new long[transitions];
    String[] names = new String[transitions];
    int[] offsets = new int[transitions];
    for (int i = 0; i < transitions; i++) {
      at[i] = file.getLong(times + 8 * i);
      int info = infos + 6 * (file.get(indices + i) & 0xff);
      names[i] = name(file, info, texts, chars);
      offsets[i] = file.getInt(info);
    }
    return Optional.of(new Zone(at, names, offsets, name(file, infos, texts, chars)));
  }

  private static int sizeOf(ByteBuffer file, int start, int timeBytes) {
    int isUt = file.getInt(start + 20);
    int isStandard = file.getInt(start + 24);
    int leaps = file.getInt(start + 28);
    int transitions = file.getInt(start + 32);
    int types = file.getInt(start + 36);
    int chars = file.getInt(start + 40);
    return transitions * (timeBytes + 1)
        + types * 6
        + chars
        + leaps * (timeBytes + 4)
        + isStandard
        + isUt;
  }

  private static String name(ByteBuffer file, int info, int texts, int chars) {
    int from = file.get(info + 5) & 0xff;
    int to = from;
    while (to < chars && file.get(texts + to) != 0) {
      to++;
    }
    byte[] bytes = new byte[to - from];
    file.get(texts + from, bytes);
    return new String(bytes, StandardCharsets.US_ASCII);
  }
}
