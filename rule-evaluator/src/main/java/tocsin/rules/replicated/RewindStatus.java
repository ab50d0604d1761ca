package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What a member's next process, or the next owner of its groups, needs to continue its rewinds.
///
/// @param pending the oldest time that a waiting, running or recent rewind evaluates
/// @param settle its settle time
/// @param updatedAt shortly before the member stopped, if it has
public record RewindStatus(Optional<Instant> pending, Duration settle, Instant updatedAt) {}
