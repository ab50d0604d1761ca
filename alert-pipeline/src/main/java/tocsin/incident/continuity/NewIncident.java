package tocsin.incident.continuity;

import java.time.Instant;
import tocsin.alert.Alert;

/// An alert that [Continuity] has found new.
///
/// @param boundary what was recorded about the alert up to this time belongs to the earlier
///   incident. What is newer stays, so several members can begin one incident
public record NewIncident(Alert alert, Continuity.Evidence reason, Instant boundary) {}
