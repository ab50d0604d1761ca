package tocsin.server.responses;

import java.time.Instant;

/// An undelivered notification.
public record OutboxEntryResponse(
    String id,
    String state,
    String receiver,
    String integration,
    int index,
    String groupKey,
    Instant since,
    Instant lastAt,
    long attempts,
    int firing,
    int resolved,
    String reason,
    String cause) {}
