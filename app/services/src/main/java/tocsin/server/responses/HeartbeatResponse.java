package tocsin.server.responses;

import java.time.Instant;
import java.util.Optional;

/// The state of a heartbeat.
public record HeartbeatResponse(
    String name, String state, Optional<Instant> lastPingAt, Instant dueAt) {}
