package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A responder's note.
///
/// @param labels those that its alerts share
/// @param alerts the first of them
public record NoteResponse(
    String createdBy,
    String text,
    Instant createdAt,
    Map<String, String> labels,
    List<String> alerts,
    int alertCount) {}
