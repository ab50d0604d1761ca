package tocsin.server.ui.editor;

import tocsin.server.configs.Content;
import tocsin.server.configs.Differences;

import java.util.List;
import java.util.Optional;

/// A line of a difference.
///
/// @param kind its style: `added`, `removed`, `position` or `same`
record DiffLine(String kind, String text) {
    /// The file names at the top say nothing on a page about one group.
    private static final int HEADER_LINES = 2;

    static List<DiffLine> between(Optional<Content> before, Optional<Content> after) {
        return Differences.of("", before, after).stream()
                .skip(HEADER_LINES)
                .map(DiffLine::of)
                .toList();
    }

    private static DiffLine of(String line) {
        String kind =
                switch (line.charAt(0)) {
                    case '+' -> "added";
                    case '-' -> "removed";
                    case '@' -> "position";
                    default -> "same";
                };
        return new DiffLine(kind, line);
    }
}
