package tocsin.server.responses;

import java.util.Optional;

/// The result of a test notification to one integration.
public record ReceiverTestResponse(
    String integration,
    int index,
    String outcome,
    Optional<String> reason,
    String detail,
    double seconds) {}
