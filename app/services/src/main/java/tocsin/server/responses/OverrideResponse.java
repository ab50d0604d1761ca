package tocsin.server.responses;

import java.time.Instant;
import java.util.Optional;

/// A current or future override of a schedule.
public record OverrideResponse(
    String id,
    Instant startsAt,
    Instant endsAt,
    String comment,
    String createdBy,
    Optional<String> add,
    Optional<String> remove) {}
