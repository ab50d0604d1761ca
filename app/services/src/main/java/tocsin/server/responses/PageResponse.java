package tocsin.server.responses;

import java.time.Instant;

/// A page by hand.
///
/// @param answeredBy empty until it is acknowledged
public record PageResponse(
    String fingerprint,
    String receiver,
    String createdBy,
    String note,
    Instant createdAt,
    String answeredBy) {}
