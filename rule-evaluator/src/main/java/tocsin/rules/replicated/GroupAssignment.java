package tocsin.rules.replicated;

import java.time.Instant;

/// The owner of a group.
///
/// @param epoch increases with every change of owner
/// @param pinned whether the group was moved to balance load, and so does not return to its first
///   candidate

public record GroupAssignment(String owner, long epoch, boolean pinned, Instant updatedAt) {}
