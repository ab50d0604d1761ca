package tocsin.server.cli.backup;

import java.util.List;
import java.util.Map;

/// The last file of an archive. An archive without it is incomplete.
///
/// @param entries the number of entries in each replicated map
/// @param files the path of every other file, relative to the data directory
public record Manifest(
        int archiveFormat,
        String tocsinVersion,
        String createdAt,
        boolean samples,
        Map<String, Integer> entries,
        List<String> files) {
    static final String NAME = "manifest.json";
    static final int FORMAT = 1;

    String summary() {
        return "taken %s, %s samples; silences: %d, notification log entries: %d"
                .formatted(
                        createdAt,
                        samples ? "with" : "without",
                        entries.getOrDefault("silences", 0),
                        entries.getOrDefault("nflog", 0));
    }
}
