package tocsin.server.responses;

import java.time.Instant;
import java.util.List;

/// The timeline of an incident.
///
/// @param markdown the same rows as a table
public record TimelineResponse(List<String> warnings, List<Row> rows, String markdown) {
  /// A run of equal events.
  public record Row(
      Instant at,
      Instant lastAt,
      String type,
      String alerts,
      String receiver,
      String summary,
      int count) {}
}
