package tocsin.server.responses;

import java.util.Optional;

/// A member's silence policy and notices.
public record SilencePolicyResponse(
    Optional<String> maxDuration,
    Optional<String> commentPattern,
    boolean rejectMatchAll,
    boolean notifyCreated,
    Optional<String> notifyExpiringWithin) {}
