package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/// When the due pages of a run arrived. A key names an incident and a receiver.
///
/// @param margins for every due page, by how much it may follow that of a plain member
/// @param notified when the incident was first sent as firing
/// @param opened when the receiver got the alert, which may have been open from an earlier incident
/// @param extra the pages that began in no incident
public record PageTimes(
    Map<String, Duration> margins,
    Map<String, Instant> notified,
    Map<String, Instant> opened,
    long extra) {}
