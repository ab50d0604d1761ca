package tocsin.rules.replicated;

import java.time.Instant;
import java.util.Optional;

/// Whether a series is behind.
///
/// @param since the timestamp from which its samples have been late; empty once it has caught up
public record LagStart(Optional<Instant> since, Instant updatedAt) {}
