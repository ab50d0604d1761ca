package tocsin.server.cli.backup;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The last file of an archive. An archive without it is incomplete.
///
/// @param stateSince when the cluster's state began, as at its installation or after a total loss;
///   empty up to 0.7.0
/// @param missing what the archive should have had, and lacks
/// @param entries the number of entries in each replicated map
/// @param files the path of every other file, relative to the data directory
public record Manifest(
    int archiveFormat,
    String tocsinVersion,
    String createdAt,
    String stateSince,
    boolean samples,
    List<String> missing,
    Map<String, Integer> entries,
    List<String> files) {
  static final String NAME = "manifest.json";
  static final int FORMAT = 1;

  /// Whether the state of an older archive had been lost before this one's began.
  boolean startsAfter(Manifest older) {
    return !stateSince.isEmpty()
        && Instant.parse(stateSince).isAfter(Instant.parse(older.createdAt));
  }

  boolean hasAllSamples() {
    return samples && missing.isEmpty();
  }

  Manifest withoutSamples() {
    List<String> others = files.stream().filter(name -> !name.startsWith("samples/")).toList();
    return new Manifest(
        archiveFormat, tocsinVersion, createdAt, stateSince, false, List.of(), entries, others);
  }

  String summary() {
    return "taken %s, %s samples; silences: %d, notification log entries: %d"
        .formatted(
            createdAt,
            samples ? "with" : "without",
            entries.getOrDefault("silences", 0),
            entries.getOrDefault("nflog", 0));
  }
}
