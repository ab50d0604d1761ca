package tocsin.rules;

import java.time.Instant;

/// The owner of a group.
///
/// @param epoch increases with every change of owner
/// @param pinned whether the group was moved to balance load, and so does not return to its first
///   candidate

record GroupAssignment(String owner, long epoch, boolean pinned, Instant updatedAt) {}
