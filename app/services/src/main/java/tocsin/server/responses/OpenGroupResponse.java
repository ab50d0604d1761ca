package tocsin.server.responses;

import java.util.Map;

/// A group that a handoff would list.
///
/// @param responders who has acknowledged its alerts, or empty
/// @param note the latest one, or empty
public record OpenGroupResponse(
    Map<String, String> labels, String title, String responders, String note) {}
