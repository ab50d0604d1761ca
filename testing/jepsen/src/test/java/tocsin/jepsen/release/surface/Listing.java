package tocsin.jepsen.release.surface;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A sorted set of entries in sections. In a file, entries are indented below their section.
final class Listing {
  private static final Pattern REFERENCE = Pattern.compile("([\\w-]{11}_{10}[\\w-]{11})\\.3");

  private final Map<String, Set<String>> sections = new TreeMap<>();

  static Listing read(Path file) throws IOException {
    var listing = new Listing();
    String section = "";
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(" ")) {
        listing.add(section, line.strip());
      } else {
        section = line;
      }
    }
    return listing;
  }

  void write(Path file) throws IOException {
    var lines = new ArrayList<String>();
    sections.forEach((section, entries) -> {
      lines.add(section);
      entries.forEach(entry -> lines.add("  " + entry));
    });
    Files.write(file, lines);
  }

  void add(String section, String entry) {
    sections.computeIfAbsent(section, _ -> new TreeSet<>()).add(withoutStartTimes(entry.strip()));
  }

  /// The reference to one alert ends with a marker and the time at which the alert started. That
  /// differs in each run, so only the fingerprint is listed.
  private static String withoutStartTimes(String entry) {
    return REFERENCE
        .matcher(entry.replaceAll("\\.f{16}\\.\\p{XDigit}{16}", ""))
        .replaceAll(found ->
            Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(
                        Arrays.copyOf(Base64.getUrlDecoder().decode(found.group(1)), Long.BYTES))
                + ".1");
  }

  void addAll(Listing other) {
    other.sections.forEach((section, entries) -> entries.forEach(entry -> add(section, entry)));
  }

  /// A copy with some of the sections.
  Listing only(Predicate<String> isKept) {
    var copy = new Listing();
    copy.addAll(this);
    copy.sections.keySet().removeIf(isKept.negate());
    return copy;
  }

  Set<String> sections() {
    return sections.keySet();
  }

  Set<String> entries(String section) {
    return sections.getOrDefault(section, Set.of());
  }

  /// The entries that `other` lacks, as `section: entry`.
  List<String> missingFrom(Listing other) {
    var missing = new ArrayList<String>();
    sections.forEach((section, entries) -> {
      for (String entry : entries) {
        if (!other.entries(section).contains(entry)) {
          missing.add(section + ": " + entry);
        }
      }
    });
    return missing;
  }
}
