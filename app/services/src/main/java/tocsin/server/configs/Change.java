package tocsin.server.configs;

import java.time.Instant;
import java.util.Optional;

/// One version of a document.
///
/// @param id unique in its document
/// @param sequence orders versions. It follows the wall clock, but exceeds all that the writer has
///   seen, so that a slow clock loses no write
/// @param replaces the id of the version that was current for the writer; empty if none was
/// @param author empty without authentication
/// @param content empty for a deletion
public record Change(
    String id,
    long sequence,
    String replaces,
    String author,
    Instant at,
    Optional<Content> content) {
  /// An allowance for all but the content.
  private static final long OVERHEAD_BYTES = 512;

  long bytes() {
    return OVERHEAD_BYTES + content.map(Content::bytes).orElse(0);
  }
}
