package tocsin.server.responses;

import java.util.List;

/// The queued, running and recent replays, without their reports.
public record ReplayListResponse(List<ReplayResponse> replays) {}
