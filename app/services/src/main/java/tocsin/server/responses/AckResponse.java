package tocsin.server.responses;

import java.time.Instant;
import java.util.Map;

/// An acknowledged alert.
public record AckResponse(
    String fingerprint,
    Map<String, String> labels,
    String createdBy,
    String comment,
    Instant createdAt,
    Instant endsAt) {}
