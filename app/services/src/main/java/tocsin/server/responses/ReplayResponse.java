package tocsin.server.responses;

import java.util.Optional;

/// The state of a replay.
public record ReplayResponse(
    String id,
    double progress,
    String state,
    Optional<String> error,
    Optional<ReplayReportResponse> report) {}
